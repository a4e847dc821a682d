package io.quorate.control.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.control.access.Caller;
import io.quorate.control.inventory.InterfaceRecord;
import io.quorate.control.inventory.ResolvedName;
import io.quorate.control.resource.AttributeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** The interface tap0 asks for a port by the name web. */
final class PortNamesTest {

  private static final Caller BLUE = new Caller("blue", Caller.Role.MEMBER);

  private final ApiFixture api = new ApiFixture();
  private final AttributeMap red = api.create("network", "'project_id':'red'");
  private final AttributeMap blue = api.create("network", "'project_id':'blue'");

  private AttributeMap web(AttributeMap network) {
    return api.create("port", "'name':'web','network_id':@", network);
  }

  private FakeSwitch plug() {
    return new FakeSwitch(api.as(Caller.ADMINISTRATOR), "s1", "web");
  }

  private void change(FakeSwitch s1, String ifaceId, int ofport) {
    api.core.interfaceChanged(
        s1, "tap0", new InterfaceRecord("s1", "tap0", ofport, ifaceId, false, true, ""));
    api.get("installed").is(200);
  }

  private @Nullable Object bound() {
    return api.as(Caller.ADMINISTRATOR)
        .get("switches/s1")
        .is(200)
        .object("switch")
        .objects("interfaces")
        .getFirst()
        .get("port_id");
  }

  @Test
  void itDoesNotPassToANamesakeUntilItAsksAnew() {
    AttributeMap first = web(red);
    FakeSwitch s1 = plug();
    AttributeMap namesake = web(blue);
    assertThat(bound()).isEqualTo(first.id());

    api.delete("port", first).is(204);
    change(s1, "web", 7);
    api.core.disconnected(s1);
    s1 = plug();
    assertThat(bound()).isNull();

    change(s1, "", 7);
    change(s1, "web", 7);
    assertThat(bound()).isEqualTo(namesake.id());
  }

  @Test
  void itDoesNotPassToALaterPortOfThatName() {
    AttributeMap first = web(red);
    plug();
    api.delete("port", first).is(204);

    web(red);

    assertThat(bound()).isNull();
  }

  @Test
  void itKeepsAPortThatIsRenamed() {
    AttributeMap first = web(red);
    plug();

    api.update("port", first, "'name':'old'");
    web(blue);

    assertThat(bound()).isEqualTo(first.id());
  }

  @Test
  void itWaitsForAnAdministratorsPort() {
    plug();

    assertThat(web(red).id()).isEqualTo(bound());
  }

  @Test
  void aMemberCannotTakeItByNamingAPort() {
    FakeSwitch s1 = plug();
    api.as(BLUE);
    AttributeMap renamed = api.create("port", "'network_id':@", blue);

    api.update("port", renamed, "'name':'web'");
    api.delete("port", web(blue)).is(204);
    change(s1, "web", 7);

    assertThat(bound()).isNull();
  }

  @Test
  void itFindsAMembersPortThatWasThereFirst() {
    api.as(BLUE);
    AttributeMap port = web(blue);
    plug();

    assertThat(bound()).isEqualTo(port.id());
  }

  @Test
  void anAmbiguousNameIsSettledOnlyWithinAProject() {
    AttributeMap reds = web(red);
    AttributeMap blues = web(blue);
    plug();

    api.delete("port", reds).is(204);
    assertThat(bound()).isNull();

    AttributeMap second = web(blue);
    api.delete("port", blues).is(204);
    assertThat(bound()).isEqualTo(second.id());
  }

  @Test
  void nothingIsLeftOfAnInterfaceThatHasGone() {
    web(red);
    FakeSwitch s1 = plug();

    api.core.interfaceChanged(s1, "tap0", null);
    api.get("installed").is(200);

    assertThat(api.core.records().under(ResolvedName.PREFIX)).isEmpty();
  }
}
