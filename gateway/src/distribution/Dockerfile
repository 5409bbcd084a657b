# Builds an image from this unpacked archive, without the embedded database and the load tools. The Compose file uses it.
ARG RUNTIME=eclipse-temurin:25-jre

FROM ${RUNTIME}
RUN groupadd --system --gid 10001 tallygate \
 && useradd --system --uid 10001 --gid 10001 --home-dir /data --shell /usr/sbin/nologin tallygate \
 && mkdir /data && chown 10001:10001 /data && chmod 0700 /data
COPY bin /opt/tallygate/bin
COPY lib/*.jar /opt/tallygate/lib/
COPY config/docs /opt/tallygate/config/docs
COPY LICENSE /opt/tallygate/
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
