<?xml version="1.0" encoding="utf-8"?>
<service>
  <short>had-console</short>
  <description>Web console of the cluster daemon had, for operators' browsers. It listens there only after hactl console.</description>
  <port protocol="tcp" port="7806"/>
</service>
