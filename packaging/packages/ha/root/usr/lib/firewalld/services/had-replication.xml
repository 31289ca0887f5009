<?xml version="1.0" encoding="utf-8"?>
<service>
  <short>had-replication</short>
  <description>DRBD replication of the volumes of the cluster daemon had. Allow it only on the replication link.</description>
  <port protocol="tcp" port="7900-7999"/>
</service>
