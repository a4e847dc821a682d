package io.quorate.ovs.openflow;

record NumberedMessage(int version, int xid, OpenFlowMessage message) {}
