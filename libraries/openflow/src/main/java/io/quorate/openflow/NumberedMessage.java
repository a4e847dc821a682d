package io.quorate.openflow;

record NumberedMessage(int version, int xid, OpenFlowMessage message) {}
