<cib>
<configuration>
<crm_config>
<cluster_property_set id="options">
<nvpair id="o1" name="no-quorum-policy" value="freeze"/>
<nvpair id="o2" name="no-quorum-policy" value="ignore"/>
<nvpair id="o3" name="batch-limit"/>
</cluster_property_set>
</crm_config>
<nodes>
<node id="1" uname="alice"/>
<node id="2" uname="bob"/>
</nodes>
<resources>
<template id="unused" class="systemd" type="nginx"/>
<clone id="fencing">
<primitive id="power" class="stonith" type="fence_apc">
<instance_attributes id="p">
<nvpair id="p1" name="ip" value="203.0.113.1"/>
<nvpair id="p2" name="pcmk_host_map" value="alice:1"/>
<nvpair id="p3" name="hostname" value="pdu"/>
<nvpair id="p4" name="password" value="hidden1"/>
</instance_attributes>
<meta_attributes id="pm">
<nvpair id="pm1" name="failure-timeout" value="60"/>
</meta_attributes>
</primitive>
</clone>
<group id="site">
<utilization id="gu"/>
<primitive id="web" class="ocf" provider="heartbeat" type="apache">
<instance_attributes id="w">
<nvpair id="w1" name="port" value="80"/>
</instance_attributes>
<instance_attributes id="ww">
<nvpair id="ww1" name="port" value="8080"/>
</instance_attributes>
<meta_attributes id-ref="missing"/>
<operations>
<op id="wo" name="monitor" interval="10" timeout="20"/>
</operations>
<operations/>
</primitive>
</group>
<primitive id="mail" class="systemd" type="postfix"/>
</resources>
<constraints>
<rsc_location id="likes" rsc="site" node="alice" score="100">
<rule id="ignored" score="1"/>
</rsc_location>
<rsc_location id="rules" rsc="mail">
<rule id="r" score="50">
<expression id="r1" attribute="load" operation="gt" type="number" value="2"/>
<date_expression id="r2" operation="lt" end="2031-01-01"/>
</rule>
</rsc_location>
<rsc_colocation id="with" score="10" node-attribute="rack">
<resource_set id="s" sequential="false">
<resource_ref id="site"/>
<resource_ref id="mail"/>
</resource_set>
</rsc_colocation>
<rsc_order id="after" first="site" then="mail" kind="Optional" symmetrical="false"/>
</constraints>
<fencing-topology>
<fencing-level id="l1" target="alice" index="first" devices="power"/>
</fencing-topology>
<tags>
<tag id="empty"/>
</tags>
<alerts>
<alert id="log" path="/usr/bin/alert" description="Log">
<recipient id="to" value="/var/log/alerts"/>
</alert>
</alerts>
</configuration>
</cib>
