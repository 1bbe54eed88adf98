# One small node on loopback. CassandraServer gives it a directory and free ports.
cluster_name: troupe-test
num_tokens: 1
partitioner: org.apache.cassandra.dht.Murmur3Partitioner
endpoint_snitch: SimpleSnitch
listen_address: 127.0.0.1
rpc_address: 127.0.0.1
storage_port: STORAGE_PORT
native_transport_port: CLIENT_PORT
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: "127.0.0.1:STORAGE_PORT"
crypto_provider:
  - class_name: org.apache.cassandra.security.JREProvider
commitlog_sync: periodic
commitlog_sync_period: 10000ms
# Machines may be busy.
read_request_timeout: 60000ms
range_request_timeout: 60000ms
write_request_timeout: 60000ms
request_timeout: 60000ms
