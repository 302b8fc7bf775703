using ScenarioGrid.Analysis.Exposure;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Reporting.Formatting;

namespace ScenarioGrid.Reporting.Tables;

/// <summary>The table of attack routes in the report, the command exposure and the views of a registered bridge.
/// </summary>
public static class RoutesBlock
{
    private const string Scope = "Amounts ignore pauses by a guardian. Annual losses leave out routes without a rate, "
        + "whose risk is unknown, not zero.";

    private const string RateEvidence = "An annual loss is exact arithmetic on uncertain rates. The default rates of "
        + "bridge signers and bugs rest on seven thefts. All others, including those of owners, are assumed. "
        + "These thefts give no evidence that a higher threshold prevents one.";

    private const string Amounts = "Where an outflow limit binds, \"Takes\" includes its refill for one mean "
        + "detection time, and quorumLoss for three. A simulated loss depends on each path's detection time, "
        + "on any guardian and on the horizon.";

    /// <summary>Creates the block of a single instance.</summary>
    public static TextBlock Create(string instance, IEnumerable<AttackRoute> routes)
    {
        var exposure = new ConfigurationExposure([.. routes.Select(route => new InstanceRoute(instance, route))], []);
        return Create([("Current", exposure)]);
    }

    /// <summary>Creates the block, with the largest amounts first. Its first note applies to all routes.</summary>
    /// <param name="configurations">The configurations to compare, each with a role such as "Current".</param>
    internal static TextBlock Create(IReadOnlyList<(string Role, ConfigurationExposure Exposure)> configurations)
    {
        var routes = configurations.Select(item => item.Exposure.Routes.ToDictionary(GetName, r => r.Route)).ToList();
        var names = routes.SelectMany(byName => byName.Keys).Distinct();
        var rows = names.Select(name => new Row(name, routes.ConvertAll(byName => byName.GetValueOrDefault(name))))
            .OrderByDescending(row => row.Rank).ToList();
        if (rows.Count == 0)
        {
            return TextBlock.Empty;
        }

        string[] roles = [.. configurations.Select(item => item.Role.ToLowerInvariant())];
        var needsHeading = roles.Length > 1 ? $"Needs ({string.Join(" → ", roles)})" : "Needs";
        var table = new TableBuilder<Row>(rows);
        table.AddText("Attack route", row => row.Name);
        table.AddText(needsHeading, row => row.Show(FormatNeeds));
        table.AddFigures("Takes", row => row.Show(route => Figures.FormatIfKnown(route.Takes, Usd.Info)));
        table.AddText("Annual rate (range)", row => row.Show(FormatRate));
        TextNote[] notes = [new TextNote("Routes", Scope), .. CreateNotes(rows, roles), .. ExplainColumns(rows)];
        return new TextBlock("routes", "Attack routes", table.Build(), notes);
    }

    private static string GetName(InstanceRoute item) => $"{item.Instance}: {item.Route.Name}";

    internal static string FormatNeeds(AttackRoute route)
    {
        static string Format(string label, double? amount) =>
            amount is null ? "" : $"{label} {Figures.FormatIfKnown(amount, Usd.Info)}";
        var unpriced = route is { IsEconomic: true, Capital: null, Cost: null } ? "cost unknown" : "";
        string[] parts = [route.Needs, Format("capital", route.Capital), Format("cost", route.Cost), unpriced];
        return string.Join("; ", parts.Where(part => part.Length > 0));
    }

    private static string FormatRate(AttackRoute route)
    {
        static string Format(double? rate) => Figures.FormatIfKnown(rate, Fraction.Info);
        return route.RateRange is var (low, high) && low < high
            ? $"{Format(route.AnnualRate)} ({Figures.Join(Format(low), "to", Format(high))})"
            : Format(route.AnnualRate);
    }

    /// <summary>Returns each caveat once, with the routes and configurations to which it applies.</summary>
    private static IEnumerable<TextNote> CreateNotes(List<Row> rows, string[] roles)
    {
        var caveats = new List<(string Text, string Subject)>();
        foreach (var row in rows)
        {
            foreach (var (route, role) in row.Routes.Zip(roles))
            {
                foreach (var text in GetCaveats(route))
                {
                    var isShared = row.Routes.All(other => GetCaveats(other).Contains(text));
                    caveats.Add((text, isShared ? row.Name : $"{row.Name}, {role}"));
                }
            }
        }

        var groups = caveats.Distinct().GroupBy(caveat => caveat.Text, caveat => caveat.Subject);
        return groups.Select(group => new TextNote("Note", $"({string.Join("; ", group)}) {group.Key}"));
    }

    private static IEnumerable<string> GetCaveats(AttackRoute? route)
    {
        if (route?.Cost < route?.Takes)
        {
            yield return "The attack takes more than it costs.";
        }
        else if (route is { Cost: null } && route.Capital < route.Takes)
        {
            yield return "The attack takes more than the capital that it needs.";
        }

        if (route?.Note is { } note)
        {
            yield return note;
        }
    }

    private static IEnumerable<TextNote> ExplainColumns(List<Row> rows)
    {
        var routes = rows.SelectMany(row => row.Routes).OfType<AttackRoute>().ToList();
        if (routes.Exists(route => route.AnnualRate is not null))
        {
            yield return new TextNote("Rates", RateEvidence);
        }

        if (routes.Exists(route => route.IsLostQuorum))
        {
            yield return new TextNote("Amounts", Amounts);
        }
    }

    /// <summary>One route in each configuration. It is null in a configuration that does not have it.</summary>
    private sealed record Row(string Name, IReadOnlyList<AttackRoute?> Routes)
    {
        /// <summary>The amount and then the rate. An unknown amount can be the largest.</summary>
        public (double Takes, double? Rate) Rank =>
            Routes.OfType<AttackRoute>().Max(route => (route.Takes ?? double.PositiveInfinity, route.AnnualRate));

        public string Show(Func<AttackRoute, string> format)
        {
            var texts = Routes.Select(route => route is null ? "no route" : format(route));
            return string.Join(" → ", texts.Distinct());
        }
    }
}
