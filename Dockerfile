# syntax=docker/dockerfile:1
# Builds a small runtime image, from a checkout or from an unpacked archive, without compiler, embedded database or load tools.
# It runs unprivileged and writes only to /data. Run it with a read-only root: docker run --read-only --cap-drop ALL -v tallygate:/data …
# Pin both images by digest where builds must be repeatable: --build-arg BUILD=eclipse-temurin:25-jdk@sha256:…
ARG BUILD=eclipse-temurin:25-jdk
ARG RUNTIME=debian:13-slim

FROM ${BUILD} AS build
WORKDIR /src
COPY . .
# A checkout is built first; an unpacked archive is ready. Only the program is copied on, not whatever else lies in the folder.
RUN if [ -f pom.xml ]; then \
      apt-get update && apt-get install -y --no-install-recommends maven \
      && mvn -B -ntp -Prelease -DskipTests package && cd gateway/target/tallygate; \
    fi \
 && mkdir /dist && cp -r --parents bin lib config/docs config/tallygate.example.yaml LICENSE /dist \
 && if [ -d sbom ]; then cp -r sbom THIRD-PARTY.txt /dist; fi
# The AOT cache is valid only for this JVM and these jars. Without it the image only starts more slowly.
RUN jlink --no-header-files --no-man-pages --strip-java-debug-attributes --compress zip-6 --include-locales=en,zh --output /jre \
    --add-modules java.base,java.compiler,java.instrument,java.logging,java.management,java.naming,java.net.http,java.security.jgss,java.security.sasl,java.sql,java.xml,jdk.crypto.ec,jdk.httpserver,jdk.management,jdk.net,jdk.unsupported,jdk.jfr,jdk.jcmd,jdk.charsets,jdk.zipfs,jdk.localedata \
 && (JAVA_HOME=/jre /dist/bin/tallygate record-start || echo "no start was recorded") \
 && rm -rf /dist/lib/embedded /dist/lib/loadtest && chmod -R a+rX /dist

FROM ${RUNTIME}
RUN groupadd --system --gid 10001 tallygate \
 && useradd --system --uid 10001 --gid 10001 --home-dir /data --shell /usr/sbin/nologin tallygate \
 && mkdir /data && chown 10001:10001 /data && chmod 0700 /data
COPY --from=build /jre /opt/java/openjdk
COPY --from=build /dist /opt/tallygate
# Native libraries are unpacked to java.io.tmpdir, and container engines mount tmpfs with noexec.
ENV JAVA_HOME=/opt/java/openjdk \
    TALLYGATE_JAVA_OPTS="-XX:MaxRAMPercentage=60 -Djava.io.tmpdir=/data"
USER 10001:10001
VOLUME /data
EXPOSE 8080 8081
STOPSIGNAL SIGTERM
HEALTHCHECK --interval=10s --timeout=3s --start-period=60s --retries=3 \
  CMD ["/opt/tallygate/bin/tallygate", "health"]
ENTRYPOINT ["/opt/tallygate/bin/tallygate"]
CMD ["serve", "--config", "/etc/tallygate/tallygate.yaml"]
