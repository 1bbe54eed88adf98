# In examples/bank:
#   mvn -Pkubernetes package
#   docker build -f kubernetes/Dockerfile -t bank:1 .
FROM eclipse-temurin:17-jre

# The operator's command: kubectl exec bank-0 -- troupe status
COPY kubernetes/troupe /usr/local/bin/troupe
COPY target/kubernetes/troupe.jar /usr/local/lib/troupe.jar

COPY target/kubernetes/lib /app/lib
COPY target/kubernetes/bank-1.jar /app/bank-1.jar
USER 10001:10001

# No shell in between, so that the JVM gets SIGTERM. Half of the memory is left to LevelDB and the page cache.
ENTRYPOINT ["java", "-XX:MaxRAMPercentage=50", "-XX:+ExitOnOutOfMemoryError", "-cp", "/app/bank-1.jar:/app/lib/*", "bank.Pod"]
