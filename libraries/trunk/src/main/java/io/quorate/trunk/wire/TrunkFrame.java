package io.quorate.trunk.wire;

import java.nio.ByteBuffer;

/**
 * A frame that passed its checks.
 *
 * @param header its header
 * @param body its body, decompressed; valid until the reader is called again
 * @param wireBytes its size as it arrived, with the header
 */
public record TrunkFrame(FrameHeader header, ByteBuffer body, int wireBytes) {}
