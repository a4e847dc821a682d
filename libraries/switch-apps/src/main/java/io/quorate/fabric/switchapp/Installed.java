package io.quorate.fabric.switchapp;

import io.quorate.base.file.Entry;
import io.quorate.base.text.Printable;
import io.quorate.fabric.flow.Flow;
import io.quorate.fabric.flow.Group;
import io.quorate.fabric.flow.Meter;

/** Internal: one of the things that a switch holds for an app. */
public sealed interface Installed {

  /** A switch holds at most one thing with each key. */
  Object key();

  /** The key of all but entries. */
  record Id(String kind, long number) {
    static Id group(long id) {
      return new Id("group", id);
    }

    static Id meter(long id) {
      return new Id("meter", id);
    }

    static Id cookie(long cookie) {
      return new Id("cookie", cookie);
    }
  }

  /** A flow entry. */
  record OfFlow(Flow flow) implements Installed {
    @Override
    public Flow.Key key() {
      return flow.key();
    }
  }

  /** A group. */
  record OfGroup(Group group) implements Installed {
    @Override
    public Id key() {
      return Id.group(group.id());
    }
  }

  /** A meter. */
  record OfMeter(Meter meter) implements Installed {
    @Override
    public Id key() {
      return Id.meter(meter.id());
    }
  }

  /** A frame, in hexadecimal, that the switch sends when this is new. */
  record Announcement(int port, String frame) implements Installed {
    @Override
    public Object key() {
      return this;
    }
  }

  /** A line that the user is shown when this is new. */
  record Warning(String app, String text) implements Installed {
    @Override
    public Object key() {
      return this;
    }

    public String line() {
      return "app " + Entry.quoted(app) + ": " + Printable.visible(Printable.unbroken(text));
    }
  }

  /** The entries that the switch has learned with this cookie. */
  record Learned(long cookie) implements Installed {
    @Override
    public Id key() {
      return Id.cookie(cookie);
    }
  }
}
