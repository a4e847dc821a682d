package io.quorate.fabric.script;

import io.quorate.base.file.BadFile;
import io.quorate.base.file.TextFile;
import io.quorate.base.file.Units;
import io.quorate.hosts.qualify.Recording;
import io.quorate.hosts.step.Step;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** A user's file of requests: lines, or the recording of a real client. */
public final class RequestScript {
  /** The first line of a request that was pasted with its line breaks. */
  private static final Pattern PASTED =
      Pattern.compile("[A-Z_-]+ [^\\s\\\\]+ (HTTP|RTSP|SIP)/\\d\\.\\d *");

  private final TextFile file;
  private final boolean isTcp;
  private final boolean isRecording;
  private final List<List<ScriptLine>> sessions;

  /** Throws {@link BadFile} if the file is malformed, or has no request. */
  public RequestScript(TextFile file, boolean isTcp) {
    this.file = file;
    this.isTcp = isTcp;
    this.isRecording = Recording.isRecording(file.text());
    this.sessions =
        (isRecording ? recorded() : paragraphs())
            .stream().filter(each -> !each.isEmpty()).map(List::copyOf).toList();
    if (sessions.isEmpty()) {
      throw BadFile.whole(file.name(), "has no request", "write one request on each line");
    }
  }

  public static RequestScript read(Path path, boolean isTcp) {
    if (Files.exists(path) && !Files.isRegularFile(path)) {
      throw BadFile.whole(path.toString(), "is not a regular file", "name a file of requests");
    }
    return new RequestScript(TextFile.read(path), isTcp);
  }

  private List<List<ScriptLine>> paragraphs() {
    List<List<ScriptLine>> paragraphs = new ArrayList<>();
    paragraphs.add(new ArrayList<>());
    int number = 0;
    for (String line : file.text().lines().toList()) {
      int place = ++number;
      Units.Complaint complaint =
          (problem, remedy) -> BadFile.at(file.name(), place, 0, problem, remedy);
      if (line.indexOf(0) >= 0) {
        throw complaint.bad(
            "is not text", "write bytes as \\xNN, or record a client with `qualify --record`");
      } else if (PASTED.matcher(line).matches()) {
        throw complaint.bad(
            "only begins a request, but each line of this file is one request",
            "join the request's lines, as in GET / HTTP/1.1\\r\\nHost: x\\r\\n\\r\\n");
      } else if (line.isBlank()) {
        paragraphs.add(new ArrayList<>());
      } else if (!line.startsWith("#")) {
        paragraphs.getLast().add(sendable(ScriptLine.parse(line, complaint), complaint));
      }
    }
    return paragraphs;
  }

  private ScriptLine sendable(ScriptLine line, Units.Complaint complaint) {
    if (isTcp) {
      return line;
    }
    if (line.bytes(false).length > Step.PAYLOAD_BYTES_MAX) {
      throw complaint.bad(
          "a request does not fit a datagram", "send at most " + Step.PAYLOAD_BYTES_MAX + " bytes");
    }
    for (Mark each : line.marks()) {
      if (each.kind() != Mark.Kind.NOWAIT && each.kind() != Mark.Kind.CLOSE) {
        throw complaint.bad(each + " needs a connection", "remove the mark, or add --tcp");
      }
    }
    return line;
  }

  private List<List<ScriptLine>> recorded() {
    Recording recording = Recording.parse(file.name(), file.text());
    if (recording.isTcp() != isTcp) {
      throw BadFile.whole(
          file.name(),
          "is the recording of a " + (isTcp ? "UDP" : "TCP") + " client",
          isTcp ? "leave out --tcp" : "add --tcp");
    }
    Map<Integer, List<Recording.Event>> byClient = new LinkedHashMap<>();
    for (Recording.Event each : recording.events()) {
      if (each.kind() == Recording.Kind.SEND) {
        byClient.computeIfAbsent(each.client(), _ -> new ArrayList<>()).add(each);
      }
    }
    return byClient.values().stream().map(this::session).toList();
  }

  /** The simulated client waits for an answer only where the real client has got one. */
  private List<ScriptLine> session(List<Recording.Event> sends) {
    List<ScriptLine> lines = new ArrayList<>();
    for (int at = 0; at < sends.size(); at++) {
      ScriptLine line =
          sendable(
              ScriptLine.of(sends.get(at).bytes(), isTcp),
              (problem, remedy) -> BadFile.whole(file.name(), problem, remedy));
      boolean goesOn =
          at + 1 < sends.size() && sends.get(at + 1).received() == sends.get(at).received();
      lines.add(goesOn ? line.with(Mark.Kind.NOWAIT.mark()) : line);
    }
    return lines;
  }

  /** The file as it was read. */
  public String text() {
    return file.text();
  }

  /** The requests of each connection: a paragraph of lines, or what a recorded client has sent. */
  public List<List<ScriptLine>> sessions() {
    return sessions;
  }

  /** True for a plain list of lines, which clients may send in any order. */
  public boolean mayReorder() {
    return !isRecording && sessions.size() == 1;
  }

  /** The different requests, without their marks. */
  public List<String> bodies() {
    return sessions.stream().flatMap(List::stream).map(ScriptLine::body).distinct().toList();
  }
}
