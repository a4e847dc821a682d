package io.quorate.node.status;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.node.GroupReport;
import io.quorate.node.GroupStatus;
import io.quorate.node.RunningGroup;
import io.quorate.node.engine.ByteReader;
import io.quorate.node.engine.ByteWriter;
import io.quorate.paxos.Ballot;
import io.quorate.trunk.config.Address;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** The status of a node's groups on its {@link OwnerSocket}. An optional is a list of 0 or 1. */
public final class StatusCodec {

  private StatusCodec() {}

  public static byte[] encode(List<RunningGroup> groups) {
    ByteWriter out = new ByteWriter();
    out.putAll(groups, group -> write(group, out));
    return out.toByteArray();
  }

  public static List<RunningGroup> decode(byte[] bytes) {
    return new ByteReader(bytes).getList(StatusCodec::readGroup);
  }

  private static void write(RunningGroup group, ByteWriter out) {
    GroupStatus status = group.status();
    putText(group.name(), out).putInt(status.self()).putInt(status.leader());
    out.putAll(status.voters(), out::putInt);
    out.putAll(status.learners(), out::putInt);
    out.putInt(status.format());
    out.putAll(status.problem().stream().toList(), problem -> putText(problem, out));
    out.putAll(group.report().stream().toList(), report -> write(report, out));
  }

  private static RunningGroup readGroup(ByteReader in) {
    return new RunningGroup(
        getText(in),
        new GroupStatus(
            in.getInt(),
            in.getInt(),
            in.getList(ByteReader::getInt),
            in.getList(ByteReader::getInt),
            in.getInt(),
            first(in.getList(StatusCodec::getText))),
        first(in.getList(StatusCodec::readReport)));
  }

  private static void write(GroupReport report, ByteWriter out) {
    out.putInt(report.clusterId()).putLong(report.ballot().packed());
    out.putLong(report.chosenSlot()).putLong(report.appliedSlot());
    out.putLong(report.logBytes()).putLong(report.snapshotBytes());
    out.putAll(report.members(), member -> write(member, out));
  }

  private static GroupReport readReport(ByteReader in) {
    return new GroupReport(
        in.getInt(),
        Ballot.ofPacked(in.getLong()),
        in.getLong(),
        in.getLong(),
        in.getLong(),
        in.getLong(),
        in.getList(StatusCodec::readMember));
  }

  private static void write(GroupReport.Member member, ByteWriter out) {
    out.putInt(member.id());
    out.putAll(member.address().stream().toList(), address -> putText(address.toString(), out));
    putText(member.role().name(), out).putByte(member.connected() ? 1 : 0);
    out.putAll(member.progress().stream().boxed().toList(), out::putLong);
    putText(member.comparison().name(), out);
  }

  private static GroupReport.Member readMember(ByteReader in) {
    return new GroupReport.Member(
        in.getInt(),
        first(in.getList(StatusCodec::getText)).map(Address::parse),
        GroupReport.Role.valueOf(getText(in)),
        in.getByte() != 0,
        first(in.getList(ByteReader::getLong)).map(OptionalLong::of).orElse(OptionalLong.empty()),
        GroupReport.Comparison.valueOf(getText(in)));
  }

  private static ByteWriter putText(String text, ByteWriter out) {
    return out.putBytes(text.getBytes(UTF_8));
  }

  private static String getText(ByteReader in) {
    return new String(in.getBytes(), UTF_8);
  }

  private static <T> Optional<T> first(List<T> values) {
    return values.stream().findFirst();
  }
}
