<?xml version="1.0" encoding="utf-8"?>
<service>
  <short>had</short>
  <description>Heartbeats and messages between cluster nodes (UDP), and hactl join (TCP). If the configuration sets another port, that port needs its own rule.</description>
  <port protocol="udp" port="7805"/>
  <port protocol="tcp" port="7805"/>
</service>
