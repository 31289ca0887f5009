<?xml version="1.0" encoding="utf-8"?>
<service>
  <short>had-migration</short>
  <description>Unencrypted live migration of libvirt VMs. Allow it only on the link that the cluster option private-migration-network names.</description>
  <port protocol="tcp" port="49152-49215"/>
</service>
