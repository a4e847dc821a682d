package io.quorate.paxos.restart;

/**
 * What distinguishes this start of a member from its other starts, and its cluster from others.
 *
 * @param cluster the cluster id
 * @param incarnationTracker the incarnations of all members
 * @param nonce identifies this start even if a wrong store repeats its incarnation; 0 if volatile
 */
public record Identity(ClusterIdentity cluster, IncarnationTracker incarnationTracker, int nonce) {}
