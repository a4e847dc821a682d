package io.quorate.ovs.openflow;

record Envelope(int version, int xid, Message message) {}
