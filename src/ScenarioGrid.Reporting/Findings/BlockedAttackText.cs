using ScenarioGrid.Analysis.Checks;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Reporting.Findings;

/// <summary>Explains why an attack never started or could not succeed, and how to test it.</summary>
internal static class BlockedAttackText
{
    /// <summary>The cost in USD from which an attack reports that no money buys what it needs.</summary>
    private const double UnaffordableCost = 1e14;

    /// <summary>Returns the note for a finding, or null if the finding is not about a blocked attack.</summary>
    public static Note? GetNote(ReportData data, Finding finding)
    {
        var attack = data.Campaign.Instances.FirstOrDefault(instance => instance.Name == finding.Subject);
        if (attack is null || GetReason(data, attack, finding) is not { } reason)
        {
            return null;
        }

        var name = Prose.Quote(attack.Name);
        var subject = GetRole(data, finding) is { } role
            ? $"In the {role} configuration, {name}"
            : $"Attack {name}";
        var advice = GetAdvice(data, attack, finding);
        if (finding.Figures["attemptRate"] > 0)
        {
            return new Note($"{subject} could not succeed: {reason}.", advice);
        }

        var currentNote = finding.GetFigure("currentSuccessRate") is > 0 and var share
            ? $" In the current configuration it succeeds on {Figures.Format(share, Fraction.Info)} of paths."
            : "";
        return new Note($"{subject} never started as scripted: {reason}.{currentNote}", advice);
    }

    /// <summary>Returns the role of a finding's configuration, or null if the report shows only one.</summary>
    private static string? GetRole(ReportData data, Finding finding) => data.Campaign.Current switch
    {
        _ when finding.Cell != data.Reported?.Index => "current",
        _ when finding.Cell == data.Campaign.Proposal => "proposed",
        { } current when current != finding.Cell && data.Recommendation is { } choice =>
            data.IsCandidate(choice.Cell) ? "recommended" : "closest",
        _ => null,
    };

    private static string? GetReason(ReportData data, InstanceSpec attack, Finding finding) => finding.Code switch
    {
        FindingCode.AttackUnprofitable => DescribeUnprofitable(attack, finding),
        FindingCode.AttackOverBudget => DescribeOverBudget(data, attack, finding),
        FindingCode.AttackOutOfReach =>
            $"the settings of {FollowSlots(data, finding, attack, WellKnownNames.Slots.Target)} "
            + "put its goal out of reach",
        FindingCode.AttackHiddenByArbitrage =>
            "arbitrage restores the price within the tick, so no block records the manipulated price",
        FindingCode.AttackExceedsHorizon => "the scenario ends before the attack does",
        FindingCode.AttackWithoutOpportunity => "it had no opportunity in the tested scenario",
        _ => null,
    };

    private static string GetAdvice(ReportData data, InstanceSpec attack, Finding finding) => finding.Code switch
    {
        FindingCode.AttackOverBudget when attack.HasDefaultBudget =>
            $"Set {attack.Name}.budget to the capital that you assume an attacker has.",
        FindingCode.AttackOverBudget => $"Raise {attack.Name}.budget to test it.",
        FindingCode.AttackHiddenByArbitrage =>
            $"Set {FollowSlots(data, finding, attack, WellKnownNames.Slots.Target, WellKnownNames.Slots.Venue)}"
            + ".arbitrageTiming: next-tick to test it.",
        FindingCode.AttackExceedsHorizon => "Set a longer horizon to test it.",
        _ => "",
    };

    private static string DescribeOverBudget(ReportData data, InstanceSpec attack, Finding finding)
    {
        var route = DescribeCheapestRoute(data, attack, finding);
        return HasCostAndGain(finding)
            ? $"it would cost {FormatCost(finding)} and gain {FormatGain(finding)}. It needs more capital than "
                + $"its budget{route}"
            : $"it needs more capital than its budget{route}";
    }

    /// <summary>Names the route against the attack's target that needs the least money, after a full stop.</summary>
    private static string DescribeCheapestRoute(ReportData data, InstanceSpec attack, Finding finding)
    {
        if (finding.Cell is not { } index || data.FindCell(index) is not { } cell
            || data.Exposures.GetSystem(index).ListUsed(attack, WellKnownNames.Slots.Target) is not [var target, ..])
        {
            return "";
        }

        static double GetFunds(AttackRoute route) => Math.Max(route.Capital ?? 0, route.Cost ?? 0);
        var routes = data.Exposures.Get(cell.Index).Routes.Where(item => item.Instance == target.Name)
            .Select(item => item.Route);
        var priced = routes.Where(route => route.Takes != 0 && GetFunds(route) is > 0 and < double.PositiveInfinity);
        return priced.MinBy(GetFunds) is { } cheapest
            ? $". The cheapest priced route, {cheapest.Name}, needs {Figures.FormatDollars(GetFunds(cheapest))}"
            : "";
    }

    private static string DescribeUnprofitable(InstanceSpec attack, Finding finding)
    {
        if (!HasCostAndGain(finding))
        {
            return "it would cost more than it gains";
        }

        var costAndGain = $"it would cost {FormatCost(finding)} and gain {FormatGain(finding)}";
        var holdTime = attack.Kind.IndexOf(WellKnownNames.Parameters.HoldTime) is >= 0 and var parameter
            ? attack.Values[parameter] : 0;
        return holdTime > 0
            ? $"{costAndGain}. The price is held for {Prose.Duration(holdTime)}. "
                + $"A different {attack.Name}.holdTime may cost less"
            : costAndGain;
    }

    private static bool HasCostAndGain(Finding finding) =>
        finding.GetFigure("cost") < UnaffordableCost && finding.Figures.ContainsKey("potentialGain");

    private static string FormatCost(Finding finding)
    {
        var cost = Figures.FormatDollars(finding.Figures["cost"]);
        var currentCost = finding.GetFigure("currentCost") is { } value ? Figures.FormatDollars(value) : cost;
        return currentCost == cost ? cost : $"{cost} (currently {currentCost})";
    }

    private static string FormatGain(Finding finding) => Figures.FormatDollars(finding.Figures["potentialGain"]);

    /// <summary>Follows a chain of slot names and returns the name of the last instance. If an instance has no slot of
    /// the given name, its first slot is used.</summary>
    private static string FollowSlots(ReportData data, Finding finding, InstanceSpec start, params string[] slots)
    {
        var system = data.Exposures.GetSystem(finding.Cell ?? data.Reported?.Index ?? 0);
        var instance = start;
        foreach (var slot in slots)
        {
            instance = system.ListUsed(instance, slot).Concat(system.ListUsed(instance)).First();
        }

        return instance.Name;
    }
}
