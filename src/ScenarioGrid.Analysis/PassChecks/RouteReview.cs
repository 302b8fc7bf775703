using ScenarioGrid.Analysis.Checks;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Analysis.PassChecks;

/// <summary>The rule that every attack route is closed, staged or accepted, applied to one case.</summary>
/// <remarks>
/// It reads no limit except those that accept routes. A rule that asks whether a route could breach another limit
/// passes wrongly wherever it misses a connection between the two.
/// </remarks>
internal sealed class RouteReview
{
    private const string Budget = WellKnownNames.Parameters.Budget;

    private readonly HashSet<string> _names = [];

    /// <param name="plan">The plan of the campaign.</param>
    /// <param name="settings">The settings of the case.</param>
    /// <param name="scope">The attacks that occur, and the instances that the configuration does not use.</param>
    /// <param name="stress">The stressed state in which the routes are priced, or null for the start.</param>
    public RouteReview(ScenarioPlan plan, double[] settings, RouteScope scope, StressedState? stress = null)
    {
        var figures = new CaseFigures(plan, settings, stress);
        var system = figures.IsValid ? figures.Analysis.Instances : [];
        var schedule = plan.GetSchedule(settings);
        var routes = system.ExceptBy(scope.Unused, owner => owner.Name)
            .SelectMany(owner => figures.Analysis.GetRoutes(owner.Name), (owner, route) => (owner.Name, Route: route))
            .OrderBy(item => item.Route.Cost).ThenByDescending(item => item.Route.AnnualLoss ?? double.MaxValue);
        foreach (var (owner, route) in routes)
        {
            var name = $"{owner}.{route.Name}";
            _names.Add(name);
            var figure = route.IsEconomic ? ExactFigure.PricedLoss : ExactFigure.AnnualLoss;
            if ((stress is not null && !route.IsEconomic) || figures.IsLimited(owner, figure))
            {
                continue;
            }

            var attacks = system.IntersectBy(route.StagedBy.Intersect(scope.Attacks), attack => attack.Name).ToList();
            var budget = attacks.Max(attack => FindBudget(attack, schedule.Of(attack.Name).Severity));
            var price = route.Capital ?? route.Cost;
            var isStaged = route.IsEconomic && attacks.Count > 0;
            if (isStaged && (route.HasDefence || price is null))
            {
                continue;
            }

            if (route.IsClosed || (isStaged && budget < price))
            {
                Narrow.Add(name);
            }
            else
            {
                Open.Add((new FigureTerm(owner, figure), Describe(route, budget) with { Subject = name }));
            }
        }
    }

    /// <summary>The open routes, each with the figure whose limit would accept it. The worst come first.</summary>
    public List<(FigureTerm Figure, Finding Finding)> Open { get; } = [];

    /// <summary>The routes that pass only because of their amount, their rate or their price.</summary>
    public HashSet<string> Narrow { get; } = [];

    /// <summary>Returns true if the case has a route, such as "bridge.upgrade".</summary>
    public bool Contains(string route) => _names.Contains(route);

    /// <summary>Returns the budget of an attack. A default says nothing about real attackers, so it is infinite.
    /// </summary>
    private static double? FindBudget(IWiredInstance attack, double severity) =>
        attack.FindValue(Budget) is not null && !attack.IsStated(Budget)
            ? double.PositiveInfinity
            : attack.FindValue(Budget) * severity;

    private static Finding Describe(AttackRoute route, double? budget)
    {
        var code = route.IsEconomic ? FindingCode.RouteProfitable : FindingCode.RouteNotLimited;
        var finding = new Finding(code, FindingSeverity.Error).With("takes", route.Takes);
        double? lacksBudget = budget is double.PositiveInfinity ? 1 : null;
        return route.IsEconomic
            ? finding.With("maxTakes", route.MaxTakes).With("cost", route.Cost).With("capital", route.Capital)
                .With("budget", budget).With("lacksBudget", lacksBudget)
            : finding.With("rate", route.AnnualRate);
    }
}

/// <summary>What the review of routes knows about a configuration, beyond the values of one case.</summary>
/// <param name="Attacks">The names of the attacks that occur in any case.</param>
/// <param name="Unused">The names of the alternatives that the case does not use.</param>
internal sealed record RouteScope(IReadOnlySet<string> Attacks, IReadOnlySet<string> Unused);
