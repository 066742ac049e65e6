<?xml version="1.0" encoding="UTF-8"?>
<!--
  The cluster of Bourse's processes, in Hazelcast's own configuration format. Hazelcast's documentation and tools apply.

  By default, it connects the processes of one machine over the loopback interface. Every fat jar contains this file. To use another
  file, set cluster.config. To override single values, use Hazelcast's own variables, such as
  HZ_NETWORK_JOIN_TCPIP_ENABLED=false and HZ_NETWORK_JOIN_KUBERNETES_ENABLED=true, or Bourse's settings
  cluster.name, cluster.host, cluster.port and cluster.members (docs/operate/operations.md).

  Only members can connect to the port of members (5701). To use Hazelcast Management Center, start Bourse with the setting
  cluster.management-center=true. Then connect to the cluster "bourse" at 127.0.0.1:5801, from the same machine.
  For other machines, set cluster.management-center-host.
  This port has no password: whoever reaches it can read and change the data of the cluster.
-->
<hazelcast xmlns="http://www.hazelcast.com/schema/config"
           xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
           xsi:schemaLocation="http://www.hazelcast.com/schema/config
           https://www.hazelcast.com/schema/config/hazelcast-config-5.6.xsd">

  <cluster-name>bourse</cluster-name>

  <management-center scripting-enabled="false" console-enabled="false" data-access-enabled="true"/>

  <properties>
    <property name="hazelcast.logging.type">slf4j</property>
    <property name="hazelcast.phone.home.enabled">false</property>
    <!-- The process stops Hazelcast itself, after it has transferred its partitions to other members. -->
    <property name="hazelcast.shutdownhook.enabled">false</property>
    <!-- Prometheus has memory and load. -->
    <property name="hazelcast.health.monitoring.level">OFF</property>
    <property name="hazelcast.socket.bind.any">false</property>
    <!-- Closed connections reveal a killed process within 0.1 s. -->
    <property name="hazelcast.connection.monitor.interval">20</property>
    <property name="hazelcast.connection.monitor.max.faults">1</property>
    <!-- Missing heartbeats reveal a process that does not respond. If it responds again, it is merged within seconds. -->
    <property name="hazelcast.heartbeat.interval.seconds">1</property>
    <property name="hazelcast.max.no.heartbeat.seconds">5</property>
    <property name="hazelcast.merge.first.run.delay.seconds">5</property>
    <property name="hazelcast.merge.next.run.delay.seconds">5</property>
    <!-- When a member starts or fails, some partitions move and are not available meanwhile. Hazelcast's default is 271. -->
    <property name="hazelcast.partition.count">71</property>
    <!-- Time that a new member waits for others that join at the same time. Hazelcast's default is 5 s. -->
    <property name="hazelcast.wait.seconds.before.join">1</property>
    <!-- A write fails if its backup does not answer, and is repeated. Otherwise a network partition could lose it before it is detected. -->
    <property name="hazelcast.operation.fail.on.indeterminate.state">true</property>
    <property name="hazelcast.operation.backup.timeout.millis">1000</property>
    <!-- Number of ports from 5701 on that are tried on each host below. -->
    <property name="hazelcast.tcp.join.port.try.count">16</property>
  </properties>

  <network>
    <port auto-increment="true" port-count="100">5701</port>
    <join>
      <auto-detection enabled="false"/>
      <multicast enabled="false"/>
      <tcp-ip enabled="true" connection-timeout-seconds="2">
        <member>127.0.0.1</member>
      </tcp-ip>
      <kubernetes enabled="false"/>
    </join>
    <interfaces enabled="true">
      <interface>127.0.0.1</interface>
    </interfaces>
  </network>

  <!-- Vert.x: consumers of each event bus address, and the addresses of the nodes. Backups of the consumers are
       asynchronous, because each process writes its own consumers again if they are lost. -->
  <multimap name="__vertx.subs">
    <backup-count>0</backup-count>
    <async-backup-count>1</async-backup-count>
    <value-collection-type>SET</value-collection-type>
  </multimap>
  <map name="__vertx.haInfo">
    <backup-count>1</backup-count>
  </map>
  <map name="__vertx.nodeInfo">
    <backup-count>1</backup-count>
  </map>

  <!-- Bourse: members of each group. After a network partition, the newer entry is kept. -->
  <map name="bourse.*">
    <backup-count>1</backup-count>
    <per-entry-stats-enabled>true</per-entry-stats-enabled>
    <merge-policy batch-size="100">LatestUpdateMergePolicy</merge-policy>
  </map>

  <!-- Bourse: partition leases. After a network partition, the higher epoch is kept. -->
  <map name="bourse.leases">
    <backup-count>0</backup-count>
    <async-backup-count>1</async-backup-count>
    <per-entry-stats-enabled>true</per-entry-stats-enabled>
    <merge-policy batch-size="100">dev.bourse.platform.cluster.ownership.HighestMergePolicy</merge-policy>
  </map>

  <!-- Bourse: the replay logs. They are stored as objects, so that an append does not copy them. If one is lost or
       outdated, its owner loads it again from the members' disks. -->
  <map name="bourse.log.*">
    <in-memory-format>OBJECT</in-memory-format>
    <backup-count>1</backup-count>
    <statistics-enabled>false</statistics-enabled>
    <merge-policy batch-size="100">DiscardMergePolicy</merge-policy>
  </map>
</hazelcast>
