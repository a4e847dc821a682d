package io.quorate.fabric.controller;

/** A frame to send out of a port, without passing the tables. */
@SuppressWarnings("ArrayRecordComponent")
public record PacketOut(String switchName, int port, byte[] frame) {}
