using System.Reflection;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Units;
using static ScenarioGrid.Kernel.Components.WellKnownNames;

namespace ScenarioGrid.Engine.WhatIfs;

/// <summary>The kinds that can replace the price oracles of a campaign.</summary>
/// <remarks>
/// A kind is offered if the scenario has an instance for each of its required slots, and for its underlying if it has
/// one. The replacement has its default parameters. If its main parameter is a price, that is the market's spot price.
/// </remarks>
internal static class OracleChoices
{
    /// <summary>Returns an input for each oracle that has an alternative and that the campaign does not vary.</summary>
    public static IEnumerable<WhatIfInput> List(Campaign campaign)
    {
        var varied = campaign.Sweep.Axes.Concat(campaign.StressCases.Axes).Concat(campaign.Assumptions).ToList();
        var kinds = campaign.Catalog.Components.Values.Where(IsPriceOracle).ToList();
        foreach (var oracle in campaign.Instances.Where(instance => IsPriceOracle(instance.Kind)))
        {
            if (varied.Exists(axis => axis.HasOwner(oracle.Name)) || FindMarket(campaign, oracle) is not { } market)
            {
                continue;
            }

            var slots = FindSlots(campaign, oracle, market);
            var declarations = kinds.Where(kind => CanFill(kind, slots))
                .ToDictionary(kind => kind.Name, kind => Declare(kind, slots, market));
            string[] choices = [.. declarations.Keys.Union([oracle.Kind.Name]).Order(StringComparer.Ordinal)];
            var path = ScenarioTree.InstancePrefix + oracle.Name;
            var label = SettingLabels.FromInstance(oracle.Name);
            if (choices.Length > 1)
            {
                yield return new WhatIfInput(InputGroup.Oracles, $"{oracle.Name}.kind", label, oracle.Kind.Name)
                {
                    Choices = choices,
                    GetOverrides = kind =>
                        [declarations.TryGetValue(kind, out var text) ? $"{path}={text}" : $"{path}.kind={kind}"],
                };
            }
        }
    }

    private static bool IsPriceOracle(ComponentKind kind) =>
        kind.Family == Family.Oracles && kind.FindPort(Ports.Price) is not null;

    private static bool CanFill(ComponentKind kind, Dictionary<string, string?> slots) => kind.Slots.All(
        slot => IsFilled(slot, slots) || slot is { Required: false, Name: not Slots.Underlying });

    private static bool IsFilled(SlotInfo slot, Dictionary<string, string?> slots) =>
        !slot.IsList && slots.GetValueOrDefault(slot.Name) is not null;

    private static string? GetSlot(InstanceSpec? instance, string slot) =>
        instance?.Slots.GetValueOrDefault(slot) is [var first, ..] ? first : null;

    private static InstanceSpec? FindMarket(Campaign campaign, InstanceSpec oracle)
    {
        var venue = SlotNames.Find(campaign.Instances, GetSlot(oracle, Slots.Venue) ?? "");
        return SlotNames.Find(campaign.Instances, GetSlot(oracle, Slots.Market) ?? GetSlot(venue, Slots.Market) ?? "");
    }

    /// <summary>Returns the instance for each slot that an oracle of a market can have, or null for none.</summary>
    private static Dictionary<string, string?> FindSlots(Campaign campaign, InstanceSpec oracle, InstanceSpec market)
    {
        string? FindOnMarket(Family family, string? name) => campaign.Instances.FirstOrDefault(
            other => name is not null && other.Kind.Family == family && GetSlot(other, Slots.Market) == name)?.Name;
        var readers = campaign.Instances.Where(other => other.Slots.Values.Any(names => names.Contains(oracle.Name)));
        var chains = readers.Prepend(oracle).Select(instance => GetSlot(instance, Slots.Chain));
        return new(oracle.Slots.Keys.ToDictionary(slot => slot, slot => GetSlot(oracle, slot)))
        {
            [Slots.Market] = market.Name,
            [Slots.Chain] = chains.OfType<string>().FirstOrDefault(),
            [Slots.Venue] = GetSlot(oracle, Slots.Venue) ?? FindOnMarket(Family.Venues, market.Name),
            [Slots.Underlying] = FindOnMarket(Family.Oracles, GetSlot(market, Slots.Underlying)),
        };
    }

    private static string Declare(ComponentKind kind, Dictionary<string, string?> slots, InstanceSpec market)
    {
        var entries = kind.Slots.Where(slot => IsFilled(slot, slots))
            .Select(slot => $"{slot.Name}: {slots[slot.Name]}");
        var spot = market.Kind.IndexOf(Parameters.Spot);
        if (kind.Type.GetCustomAttribute<MainParametersAttribute>()?.Names is [var main, ..]
            && kind.Parameters[kind.IndexOf(main)].Unit == UsdPerToken.Info && spot >= 0)
        {
            entries = entries.Append($"{main}: {QuantityFormat.Exact(market.Values[spot], UsdPerToken.Info)}");
        }

        return $"{{{string.Join(", ", entries.Prepend($"kind: {kind.Name}"))}}}";
    }
}
