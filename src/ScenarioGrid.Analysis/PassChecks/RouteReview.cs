using ScenarioGrid.Analysis.Checks;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Analysis.PassChecks;

/// <summary>The rule for attack routes, applied to one case.</summary>
/// <remarks>
/// A route is large if no shock stages it, and it takes more than its allowance or an unknown amount. An instance has
/// an open route if a large one is profitable, or if its large routes are too frequent together. A stress
/// stages a route for a limit only in the named cases of that limit.
/// </remarks>
/// <param name="plan">The plan of the campaign.</param>
/// <param name="settings">The settings of the case.</param>
/// <param name="stresses">The stresses of each named case.</param>
internal sealed class RouteReview(ScenarioPlan plan, double[] settings, List<RouteReview.Stresses> stresses)
{
    /// <summary>The annual rate that the large routes of an instance may have together (assumed).</summary>
    private const double MaxAnnualRate = 0.03;

    /// <summary>The ratio from which a route counts as larger than a staged one (assumed).</summary>
    private const double LargerRatio = 1.1;

    private readonly Campaign _campaign = plan.WiringVariants.ResolveCampaign(plan.Campaign, settings);
    private readonly CaseFigures _figures = new(plan, settings);
    private readonly Dictionary<string, IReadOnlyList<AttackRoute>> _routes = [];
    private readonly int[] _allCases = [.. Enumerable.Range(0, stresses.Count)];

    /// <summary>Returns the finding on the first instance that has an open route, or null.</summary>
    /// <param name="cases">The reviews of all required cases, including this one.</param>
    public Finding? FindOpenRoute(List<RouteReview> cases) =>
        _figures.Analysis.Instances.Select(owner => Review(owner, cases)).FirstOrDefault(found => found is not null);

    private Finding? Review(IWiredInstance owner, List<RouteReview> cases)
    {
        var routes = GetRoutes(owner.Name);
        bool IsStaged(AttackRoute route, int[] namedCases) => namedCases.Any(named =>
            stresses[named].Shocks.Exists(shock => Stages(shock, route))
            && cases.Prepend(this).Any(other => other.StagesAsMuchAs(owner.Name, route, named)));
        var borne = FindBorneAmount(routes, [.. routes.Where(route => IsStaged(route, _allCases))]);
        IEnumerable<Allowance> FindExceeded(AttackRoute route) => ListAllowances(owner, route)
            .DefaultIfEmpty(new Allowance(borne, _allCases))
            .Where(allowance => (GetAmount(route) ?? double.PositiveInfinity) > allowance.Amount)
            .Where(allowance => !IsStaged(route, allowance.Cases));
        Finding Describe(FindingCode code, AttackRoute route) =>
            new Finding(code, FindingSeverity.Error) { Subject = $"{owner.Name}.{route.Name}" }
                .With("takes", route.Takes).With("allowance", FindExceeded(route).Min(allowance => allowance.Amount));

        var large = routes.Where(route => FindExceeded(route).Any()).ToList();

        // Without any rate, price or attack, nothing in the run can move the limited measure.
        bool IsUnassessed(int[] namedCases) =>
            routes.All(route => route is { IsEconomic: true, Cost: null } && !FindAttacks(route, namedCases).Any());
        bool IsProfitable(AttackRoute route, int[] namedCases) =>
            IsUnassessed(namedCases) || (route.Cost < GetAmount(route) && !IsExcused(route, namedCases));
        var profitable = large.Where(route => FindExceeded(route).Any(limit => IsProfitable(route, limit.Cases)));
        if (profitable.MinBy(route => route.Cost) is { } cheapest)
        {
            return Describe(FindingCode.RouteProfitable, cheapest).With("cost", cheapest.Cost)
                .With("capital", cheapest.Capital).With("budget", FindBudget(cheapest, _allCases))
                .With("maxTakes", cheapest.MaxTakes);
        }

        var rated = _figures.LimitsAnnualLoss(owner.Name) ? [] : large.FindAll(route => !route.IsEconomic);
        var totalRate = rated.Sum(GetRate);
        return totalRate > MaxAnnualRate && rated.MaxBy(GetRate) is { } likeliest
            ? Describe(FindingCode.RouteNotStaged, likeliest).With("rate", likeliest.AnnualRate)
                .With("totalRate", totalRate).With("maxRate", MaxAnnualRate)
            : null;
    }

    private IReadOnlyList<AttackRoute> GetRoutes(string owner) =>
        _routes[owner] = _routes.GetValueOrDefault(owner) ?? _figures.Analysis.GetRoutes(owner);

    /// <summary>Returns true if a shock occurs in this case, and steals about as much by the same route.</summary>
    private bool StagesAsMuchAs(string owner, AttackRoute route, int namedCase)
    {
        var occurring = plan.InCase(namedCase).GetShocks(settings).Where(shock => shock.Timing.Severity > 0).ToList();
        return occurring.Exists(shock => Targets(shock, route))
            && GetRoutes(owner).FirstOrDefault(candidate => candidate.Name == route.Name) is { } own
            && occurring.Exists(shock => Stages(shock, own))
            && !(route.Takes > LargerRatio * own.Takes);
    }

    private static double? GetAmount(AttackRoute route) => route.Takes ?? route.MaxTakes;

    private static double GetRate(AttackRoute route) => route.AnnualRate ?? double.PositiveInfinity;

    /// <summary>Returns the largest theft by a route that each limit allows, if the route concerns it.</summary>
    private IEnumerable<Allowance> ListAllowances(IWiredInstance owner, AttackRoute route)
    {
        var harms = (route.Harms ?? AttackRoute.ListLosses(owner)).ToHashSet();

        // A simulated mean already counts the thefts that occur at a known rate.
        var limits = _campaign.Limits.Where(limit => !limit.IsWaived)
            .Where(limit => route.AnnualRate is null || limit.IsExact || limit.Statistic != "mean");
        double? GetAllowedAmount(LimitSpec limit, Term term)
        {
            // This is the value at which the term reaches the limit alone.
            var bound = (limit.Limit - _campaign.Measures[limit.Measure].Offset) / term.Factor;
            var isCeiling = limit.AdverseSign * term.Factor > 0;
            var toleratedLoss = limit.Estimator.GetUnit(term.Unit) == Usd.Info ? Math.Max(0, bound) : 0;
            if (isCeiling && harms.Contains(term.Name))
            {
                return toleratedLoss;
            }

            var layer = route.Layers.FirstOrDefault(insured => insured.Measure == term.Name);
            if (layer is not null && isCeiling == (layer.Balance is null))
            {
                var tolerated = layer.Balance is { } initial ? Math.Max(0, initial - bound) : toleratedLoss;
                return tolerated < layer.Width ? layer.Attachment + tolerated : null;
            }

            return limit.AdverseSign * term.Factor < 0
                && route.Lowers.FirstOrDefault(lowered => lowered.Measure == term.Name) is { } balance
                ? Math.Max(0, balance.Initial - bound) * balance.UsdPerUnit
                : null;
        }

        return limits.SelectMany(ListTerms, (limit, term) => new Allowance(GetAllowedAmount(limit, term), term.Cases))
            .Where(allowance => allowance.Amount is not null);
    }

    /// <summary>Returns the named cases in which a term has the same limit, or a tighter one.</summary>
    private int[] FindCases(LimitSpec limit, int position)
    {
        bool IsAsTight(LimitSpec other) => !other.IsWaived
            && _campaign.Measures[other.Measure].BaseName == _campaign.Measures[limit.Measure].BaseName
            && other.Statistic == limit.Statistic && other.IsUpper == limit.IsUpper
            && limit.AdverseSign * other.Limit <= limit.AdverseSign * limit.Limit;
        var terms = _campaign.Limits.Where(IsAsTight).Select(other => _campaign.GetTerms(other)[position]);
        return [.. terms.Select(term => _campaign.Measures[term].Case)];
    }

    private IEnumerable<Term> ListTerms(LimitSpec limit)
    {
        var limited = _campaign.Measures[limit.Measure];
        foreach (var (position, index) in _campaign.GetTerms(limit).Index())
        {
            var (_, instance, port) = _campaign.Measures[index];
            var factor = limited.IsSum ? limited.Factors[position] : 1;
            var name = $"{_campaign.Instances[instance].Name}.{port.Name}";
            yield return new Term(name, port.Unit, factor, FindCases(limit, position));
        }

        foreach (var figure in limited.FigureTerms)
        {
            var owner = plan.WiringVariants.ResolveInstance(figure.Owner, settings);
            yield return new Term($"{owner}.{figure.Figure}", limited.Port.Unit, figure.Factor, _allCases);
        }
    }

    /// <summary>Returns the theft that the system is shown to bear, or null if no shock aims at the routes.</summary>
    private double? FindBorneAmount(IReadOnlyList<AttackRoute> routes, List<AttackRoute> staged)
    {
        if (!stresses.SelectMany(named => named.Shocks).Any(shock => routes.Any(route => Targets(shock, route))))
        {
            return null;
        }

        // A theft that is stopped, or never starts, does not show that its amount can be borne.
        var completed = staged.Where(route => route.AttemptRate is null);
        return LargerRatio * (completed.Max(route => route.Takes) ?? 0);
    }

    /// <summary>Returns true if a defence or a small budget explains why a staged attack breaches no limit.</summary>
    private bool IsExcused(AttackRoute route, int[] namedCases) => FindAttacks(route, namedCases).Any()
        && (route.HasDefence || FindBudget(route, namedCases) < (route.Capital ?? route.Cost));

    private IEnumerable<string> FindAttacks(AttackRoute route, int[] namedCases) =>
        route.StagedBy.Intersect(namedCases.SelectMany(named => stresses[named].Attacks));

    /// <summary>Returns the largest budget with which this case stages a route, or null.</summary>
    private double? FindBudget(AttackRoute route, int[] namedCases)
    {
        var schedule = plan.GetSchedule(settings);
        var staging = _figures.Analysis.Instances.IntersectBy(FindAttacks(route, namedCases), attack => attack.Name);
        return staging.Max(
            attack => attack.FindValue(WellKnownNames.Parameters.Budget) * schedule.Of(attack.Name).Severity);
    }

    private static bool Targets(ShockSchedule.Entry shock, AttackRoute route) =>
        route.Trigger?.Instance == shock.Target && route.Trigger.Port == shock.StressInput;

    /// <summary>Returns true if a shock opens a route on every path, which one with a random wait does not.</summary>
    private static bool Stages(ShockSchedule.Entry shock, AttackRoute route)
    {
        if (route.Trigger is not { } trigger || !Targets(shock, route) || shock.Jitters.Any(delay => delay.IsWait))
        {
            return false;
        }

        var severity = shock.Timing.Severity;
        var times = (shock.Shock.GetBreakpoints(severity) ?? []).Where(double.IsFinite).Append(0);
        return times.Max(seconds => shock.Shock.ValueAt(seconds, severity)) >= trigger.MinValue;
    }

    /// <summary>A measure or an exact figure within a limit, named after the instance that this case reads.</summary>
    private sealed record Term(string Name, UnitInfo Unit, double Factor, int[] Cases);

    /// <summary>The largest theft in USD that is allowed in some named cases, or null if nothing bounds it.</summary>
    private sealed record Allowance(double? Amount, int[] Cases);

    /// <summary>The shocks and the names of the attacks that occur in one named case of any required case.</summary>
    internal sealed record Stresses(List<ShockSchedule.Entry> Shocks, List<string> Attacks);
}
