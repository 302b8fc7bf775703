using System.Text.RegularExpressions;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Models;
using ScenarioGrid.Reporting.Reference;

namespace ScenarioGrid.Tests.Models;

/// <summary>Tests that no kind adds a safeguard or has a slot that a campaign's author cannot know about.</summary>
[Trait("Covers", "EveryKind")]
public partial class StatedSystemTests
{
    /// <summary>The parameters that are named like safeguards but may have a default, grouped by the reason.</summary>
    private static readonly string[] Exempt =
    [
        // These define a measure, or describe the environment and the behaviour of others.
        "falseLimit", "gasLimit", "queueLimit", "slippageLimit", "userSlippageLimit", "validator-stake.exitLimit",

        // These apply only if the campaign turns their mechanism on.
        "dailyLimit", "leverageLimit", "service-pool.breakerThreshold",

        // These default to the loosest value of their range.
        "gammaLimit", "insurance-fund.limit",
    ];

    private static IEnumerable<ComponentKind> Kinds => BuiltInComponents.Catalog.Components.Values;

    [Fact]
    public void Every_safeguard_is_off_by_default()
    {
        var enabled =
            from kind in Kinds
            from parameter in kind.Parameters
            where SafeguardName().IsMatch(parameter.Name) && parameter.Default is not (0 or Quantity.None)
            where !Exempt.Contains(parameter.Name)
            where kind.DefiningMechanism?.Parameters.Contains(parameter.Name) != true
            select $"{kind.Name}.{parameter.Name}";

        Assert.Empty(enabled.Except(Exempt));
    }

    [Fact]
    public void Every_slot_has_a_meaning_and_accepts_some_kind()
    {
        var multiAssetKinds = Kinds.Select(kind => kind.WithPlaceholderBook()).OfType<ComponentKind>();
        var undocumented =
            from kind in Kinds.Concat(multiAssetKinds)
            from slot in kind.Slots
            let accepted = SlotCompatibility.FindKindsForSlot(BuiltInComponents.Catalog, slot)
            where kind.DescribeSlot(slot.Name).Length == 0 || accepted.Count == 0
            select $"{kind.Name}.{slot.Name}";

        Assert.Empty(undocumented);
    }

    [GeneratedRegex(
        "(limit|cap|fund|backstop|timelock|guardians|airgap|grace|gracePeriod|breaker|breakerThreshold|safetyStake"
        + "|^capital|mintCapacity|(voting|upgrade|execution|osm)Delay|max(RateGrowth|HourlyChange|PriceAge))$",
        RegexOptions.IgnoreCase)]
    private static partial Regex SafeguardName();
}
