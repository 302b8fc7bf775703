using System.Text.RegularExpressions;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Grains.Snapshots;

namespace ScenarioGrid.Grains.Instances;

/// <summary>The identity of a registered instance. Its text is the key of the instance's grains.</summary>
internal sealed partial record InstanceKey(string Owner, string Name)
{
    /// <summary>Reads the key of a grain.</summary>
    public static InstanceKey FromGrain(IAddressable grain) => Split(grain.GetPrimaryKeyString(), "");

    /// <summary>Reads the name in a request, and checks that the caller may see the instance.</summary>
    /// <exception cref="GridException">INVALID, UNKNOWN_INSTANCE.</exception>
    public static InstanceKey Parse(string text, Caller caller)
    {
        var key = Split(text ?? "", caller.Name);
        SnapshotRules.Require(SnapshotRules.IsName(key.Name) && OwnerPattern().IsMatch(key.Owner),
            $"{Diagnostic.Quote(text ?? "")} is not the name of an instance; use at most 64 lower-case letters, digits "
            + "and '-', not starting with '-'");
        return key.RequireVisible(caller);
    }

    /// <summary>Reads the name of a bridge or the symbol of an asset, with an owner whom the caller may see.</summary>
    /// <exception cref="GridException">INVALID, UNKNOWN_INSTANCE.</exception>
    public static InstanceKey ParseSubject(string text, Caller caller)
    {
        var key = Split(text ?? "", caller.Name);
        SnapshotRules.Require(SafeName.IsValid(key.Name) && OwnerPattern().IsMatch(key.Owner),
            $"{Diagnostic.Quote(text ?? "")} is not the name of an asset or a bridge; {SafeName.Rule}");
        return key.RequireVisible(caller);
    }

    public GridException Unknown() => new(GridErrorCode.UnknownInstance,
        $"there is no registered instance '{Name}'; 'scenariogrid instance list' shows the names");

    public override string ToString() => $"{Owner}:{Name}";

    private InstanceKey RequireVisible(Caller caller) =>
        Owner == caller.Name || caller.Role == Role.Operator ? this : throw Unknown();

    private static InstanceKey Split(string text, string defaultOwner) =>
        text.Split(':', 2) is [var owner, var name] ? new(owner, name) : new(defaultOwner, text);

    [GeneratedRegex(@"\A[A-Za-z0-9._-]{1,64}\z")]
    private static partial Regex OwnerPattern();
}
