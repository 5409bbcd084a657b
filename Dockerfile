# Builds from a checkout or from an unpacked archive. The manual's page is docs/en/docker.md.
#   docker build -t tallygate .                       the production image, without compiler, database or load tools
#   docker build --target demo -t tallygate-demo .    the same plus MariaDB; it starts the demo
# Both run unprivileged, and a running gateway writes only to /data: docker run --read-only --cap-drop ALL -v tallygate:/data …
# Pin both base images by digest where builds must be repeatable: --build-arg BUILD=maven:3.10-eclipse-temurin-25@sha256:…
ARG BUILD=maven:3.10-eclipse-temurin-25
ARG RUNTIME=debian:13-slim

FROM ${BUILD} AS build
# All of Java SE and every locale, for the libraries of a user's handler. Keep the list equal to that in gateway/pom.xml.
RUN jlink --no-header-files --no-man-pages --strip-java-debug-attributes --compress zip-6 --output /jre \
    --add-modules=java.se,jdk.naming.dns,jdk.security.auth,jdk.security.jgss \
    --add-modules=jdk.crypto.ec,jdk.httpserver,jdk.management,jdk.net,jdk.unsupported,jdk.jfr \
    --add-modules=jdk.jcmd,jdk.charsets,jdk.zipfs,jdk.localedata
WORKDIR /src
COPY . .
# A checkout is built first; an unpacked archive is ready. Only the program is copied on, not whatever else lies in the folder.
RUN if [ -f pom.xml ]; then mvn -B -ntp -Prelease -DskipTests package && cd gateway/target/tallygate; fi \
 && mkdir /dist && cp -r --parents bin lib config/docs config/tallygate.example.yaml LICENSE /dist \
 && if [ -d sbom ]; then cp -r sbom THIRD-PARTY.txt /dist; fi \
 && rm -rf /dist/lib/embedded /dist/lib/loadtest /dist/lib/*.aot \
 && JAVA_HOME=/jre /dist/bin/tallygate --version
# Without the AOT cache the image only starts more slowly. It is valid only for this JVM and for jars with the same
# timestamps, which get whole seconds because Buildah rounds them. The file .image tells the launcher where it runs.
RUN find /dist/lib -name '*.jar' -exec touch -d "@$(date +%s)" {} + \
 && (JAVA_HOME=/jre /dist/bin/tallygate record-start || echo "no start was recorded") \
 && touch /dist/.image && chmod -R a+rX /dist

FROM ${RUNTIME} AS gateway
RUN groupadd --system --gid 10001 tallygate \
 && useradd --system --uid 10001 --gid 10001 --home-dir /data --shell /usr/sbin/nologin tallygate \
 && mkdir /data /etc/tallygate && chown 10001:10001 /data /etc/tallygate && chmod 0700 /data
COPY --from=build /jre /opt/java/openjdk
COPY --from=build /dist /opt/tallygate
# Java decodes file names by LANG. Native libraries are unpacked to java.io.tmpdir, and engines mount tmpfs with noexec.
ENV JAVA_HOME=/opt/java/openjdk \
    PATH=/opt/tallygate/bin:$PATH \
    LANG=C.UTF-8 \
    TALLYGATE_JAVA_OPTS="-XX:MaxRAMPercentage=60 -Djava.io.tmpdir=/data"
USER 10001:10001
VOLUME /data
EXPOSE 8080 8081
STOPSIGNAL SIGTERM
# Liveness, because some platforms restart an unhealthy container. The Compose file checks readiness instead.
HEALTHCHECK --interval=10s --timeout=10s --start-period=60s --retries=3 \
  CMD ["/opt/tallygate/bin/tallygate", "health"]
ENTRYPOINT ["/opt/tallygate/bin/tallygate"]
CMD ["serve", "--config", "/etc/tallygate/tallygate.yaml"]

# Debian's MariaDB, because the bundled one runs only on x86-64.
FROM gateway AS demo
USER 0:0
RUN apt-get update && apt-get install -y --no-install-recommends mariadb-server-core && rm -rf /var/lib/apt/lists/*
USER 10001:10001
WORKDIR /data
# A published port does not reach the container's loopback address.
ENV TALLYGATE__SERVER__CALLBACKS__BIND=0.0.0.0:8080 \
    TALLYGATE__SERVER__MANAGEMENT__BIND=0.0.0.0:8081 \
    TALLYGATE_LOG_FORMAT=text
HEALTHCHECK NONE
CMD ["serve", "--demo"]

# The last stage is the default target.
FROM gateway
