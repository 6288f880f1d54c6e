<!-- Raft on UDP multicast, with timers that suit a short run. -->
<config xmlns="urn:org:jgroups">
  <UDP mcast_addr="239.1.1.1"/>
  <PING/>
  <MERGE3 min_interval="1000" max_interval="3000"/>
  <FD_SOCK/>
  <FD_ALL3 interval="500" timeout="2000"/>
  <VERIFY_SUSPECT timeout="1500"/>
  <pbcast.NAKACK2 xmit_interval="500" use_mcast_xmit="false"/>
  <UNICAST3 xmit_interval="500" conn_expiry_timeout="0"/>
  <pbcast.STABLE/>
  <raft.NO_DUPES/>
  <pbcast.GMS join_timeout="2000"/>
  <FRAG4/>
  <raft.ELECTION/>
  <!-- The default log needs native code. A leader resends entries only after resend_interval without a request. -->
  <raft.RAFT members="n1,n2,n3" raft_id="${raft_id}" log_dir="${log_dir}"
             log_class="org.jgroups.protocols.raft.FileBasedLog" resend_interval="20"/>
  <raft.REDIRECT/>
</config>
