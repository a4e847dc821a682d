package io.quorate.node.spi;

/**
 * Names a frame of bulk data. Frames with equal names have the same purpose, so one of them is
 * enough.
 *
 * @param lane the frames of one lane keep their order, and lanes take turns
 * @param major with {@code minor}, tells the frames of a lane apart
 */
public record Parcel(long lane, long major, long minor) {}
