package io.quorate.control.neutron;

import io.quorate.control.inventory.Bindings;
import io.quorate.control.inventory.PortRecord;
import io.quorate.control.resource.ApiException;
import io.quorate.control.resource.AttributeMap;
import io.quorate.control.resource.MemberRequest;
import java.util.regex.Pattern;

/** What a member may set in a port. */
final class MemberPorts {

  private static final Pattern ID = Pattern.compile("[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}");

  private MemberPorts() {}

  static void admit(MemberRequest request) {
    AttributeMap before = request.before();
    AttributeMap changes = request.changes();
    if (changes.has(PortRecord.GROUPS)) {
      changes.texts(PortRecord.GROUPS).stream()
          .filter(id -> before.isEmpty() || !before.texts(PortRecord.GROUPS).contains(id))
          .forEach(id -> request.get(SecurityGroupResource.TYPE, id));
    }
    if (request.text("name").filter(ID.asMatchPredicate()).isPresent()) {
      // An interface that asks for a deleted port by its id would get this one.
      throw ApiException.forbidden(
          "only an administrator may give a port a name that has the form of an id");
    }
    if (!before.isEmpty() && changes.has(PortRecord.MAC)) {
      throw ApiException.forbidden("only an administrator may set " + PortRecord.MAC);
    }
    AttributeMap placed = before.isEmpty() ? changes : before;
    if (placed.has(PortRecord.NETWORK)) {
      AttributeMap network =
          NetworkResource.TYPE.get(request.edit(), placed.text(PortRecord.NETWORK));
      if (!network.text("project_id").equals(request.project())) {
        admitGuest(request, network);
      }
    }
    request.text("name").ifPresent(name -> Bindings.withhold(request.edit(), name));
  }

  /** On another project's network, a port must not be able to pass for another. */
  private static void admitGuest(MemberRequest request, AttributeMap network) {
    AttributeMap changes = request.changes();
    boolean isNew = request.before().isEmpty();
    String security = PortRecord.SECURITY;
    forOwner(PortRecord.MAC, changes.has(PortRecord.MAC));
    forOwner(PortRecord.PAIRS, changes.has(PortRecord.PAIRS));
    forOwner(PortRecord.OWNER, request.text(PortRecord.OWNER).orElse("").startsWith("network:"));
    forOwner(
        security,
        changes.has(security) && !(isNew && changes.flag(security) == network.flag(security)));
    forOwner(
        PortRecord.FIXED_IPS,
        changes.has(PortRecord.FIXED_IPS)
            && (!isNew
                || changes.objects(PortRecord.FIXED_IPS).stream()
                    .anyMatch(ip -> ip.has(PortRecord.IP))));
  }

  private static void forOwner(String attribute, boolean isSet) {
    if (isSet) {
      throw ApiException.forbidden("only the network's project may set this " + attribute);
    }
  }
}
