using ScenarioGrid.Analysis.Checks;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Analysis.PassChecks;

/// <summary>The rule for attack routes, applied to one case.</summary>
/// <remarks>
/// A route is large if it takes more than a limit on its loss allows, or an unknown amount. Routes that one event opens
/// count together. If keys or a bug open a large route, its instance needs a limit on the annual loss.
/// If money opens it, it must cost more than it takes, or an attack must stage it in the named cases of that limit and
/// meet a defence or exceed its budget.
/// </remarks>
internal sealed class RouteReview
{
    private readonly ScenarioPlan _plan;
    private readonly double[] _settings;
    private readonly List<string>[] _stress;
    private readonly Campaign _campaign;
    private readonly CaseFigures _figures;
    private readonly int[] _allCases;
    private readonly HashSet<string> _names = [];
    private readonly ILookup<string?, BoundRoute> _byCause;

    /// <param name="plan">The plan of the campaign.</param>
    /// <param name="settings">The settings of the case.</param>
    /// <param name="stress">The names of the shocks and attacks that occur in each named case.</param>
    public RouteReview(ScenarioPlan plan, double[] settings, List<string>[] stress)
    {
        _plan = plan;
        _settings = settings;
        _stress = stress;
        _campaign = plan.WiringVariants.ResolveCampaign(plan.Campaign.WithAllMeasures(), settings);
        _figures = new CaseFigures(plan, settings);
        _allCases = [.. Enumerable.Range(0, stress.Length)];
        var owners = _figures.IsValid ? _figures.Analysis.Instances : [];
        var all = owners.SelectMany(owner => _figures.Analysis.GetRoutes(owner.Name), Bind).ToList();
        _byCause = all.Where(bound => bound.Route.Cause is not null).ToLookup(bound => bound.Route.Cause);
        foreach (var routes in all.GroupBy(bound => bound.Owner))
        {
            Review(routes.Key, [.. routes]);
        }
    }

    /// <summary>The open routes with the names of their instances. Those that matter most come first.</summary>
    public List<(string Owner, Finding Finding)> Open { get; } = [];

    /// <summary>The routes that a limit binds, and that pass only because of their amount or their price.</summary>
    public HashSet<string> Narrow { get; } = [];

    private ILookup<string, MeasureSpec> Losses =>
        field ??= _campaign.Measures.Where(UnlimitedLosses.NeedsLimit).ToLookup(measure => measure.BaseName);

    /// <summary>The instances that name each instance in a slot.</summary>
    private ILookup<string, InstanceSpec> Users => field ??= _campaign.Instances
        .SelectMany(user => user.Slots.Values.SelectMany(names => names), (user, name) => (User: user, Name: name))
        .ToLookup(link => link.Name, link => link.User);

    /// <summary>Returns true if the case has a route, such as "bridge.upgrade".</summary>
    public bool Contains(string route) => _names.Contains(route);

    private static double? GetAmount(AttackRoute route) => route.Takes ?? route.MaxTakes;

    /// <summary>Returns the largest share of a limit that a route uses, or 0 if the limit allows it nothing.</summary>
    private static double GetShare(BoundRoute bound, LimitSpec limit) => bound.Allowances
        .Where(allowance => allowance.Limit == limit && allowance.Amount > 0)
        .Max(allowance => GetAmount(bound.Route) / allowance.Amount) ?? 0;

    private BoundRoute Bind(IWiredInstance owner, AttackRoute route)
    {
        var own = ListAllowances(owner, route).ToList();
        if (route.IsEconomic)
        {
            return new BoundRoute(owner.Name, route, own);
        }

        // Where a limited theft is staged, the simulation shows how much of it reaches the token's holders.
        var downstream = ListDownstream(owner).Where(limit => own.Count == 0 || !IsRobbed(owner, route, limit.Cases));
        return new BoundRoute(owner.Name, route, [.. own, .. downstream]);
    }

    private void Review(string owner, List<BoundRoute> routes)
    {
        var isCounted = _figures.LimitsAnnualLoss(owner);

        // Without any rate, price or attack, nothing in the run can move the limited measure.
        bool IsUnassessed(int[] namedCases) => routes.Select(bound => bound.Route)
            .All(route => route is { IsEconomic: true, Cost: null } && !FindAttacks(route, namedCases).Any());
        bool CanOccur(AttackRoute route, int[] namedCases) =>
            route.IsEconomic ? IsUnassessed(namedCases) || route.Cost < GetAmount(route) : route.AnnualRate != 0;
        bool IsLarge(AttackRoute route, Allowance allowance) =>
            (GetAmount(route) ?? double.PositiveInfinity) > allowance.Amount
            || (GetAmount(route) > 0 && _byCause[route.Cause].Sum(other => GetShare(other, allowance.Limit)) > 1);

        var ordered = routes.OrderBy(r => r.Route.Cost).ThenByDescending(r => r.Route.AnnualLoss ?? double.MaxValue);
        foreach (var (_, route, allowances) in ordered)
        {
            var name = $"{owner}.{route.Name}";
            _names.Add(name);
            var binding = allowances.FindAll(a => route.IsEconomic ? !IsExcused(route, a.Cases) : !isCounted);
            var exceeded = binding.Where(a => IsLarge(route, a) && CanOccur(route, a.Cases));
            if (exceeded.MinBy(allowance => allowance.Amount) is { } tightest)
            {
                var others = _byCause[route.Cause].Where(other => GetShare(other, tightest.Limit) > 0);
                var together = GetAmount(route) <= tightest.Amount ? others.Sum(o => GetAmount(o.Route)) : null;
                var finding = Describe(route).With("allowance", tightest.Amount).With("together", together);
                Open.Add((owner, finding with { Subject = name }));
            }
            else if (binding.Count > 0)
            {
                Narrow.Add(name);
            }
        }
    }

    /// <summary>Returns the allowances of the limits on the losses that depend on an instance's token.</summary>
    /// <remarks>A theft makes the token worthless to its holders and lenders.</remarks>
    private IEnumerable<Allowance> ListDownstream(IWiredInstance owner)
    {
        var reached = Users[owner.Name].Where(user => user.Kind.Family == Family.Markets).ToList();
        var names = reached.Select(user => user.Name).ToHashSet();
        for (var next = 0; next < reached.Count; next++)
        {
            reached.AddRange([.. Users[reached[next].Name].Where(user => names.Add(user.Name))]);
        }

        var exposed = _campaign.Measures
            .Where(loss => loss is { IsSum: false, Port: { IsCreditLoss: true } or { Peak: not null } })
            .Where(loss => names.Contains(_campaign.Instances[loss.Instance].Name))
            .ToLookup(loss => loss.Instance);

        // A floor bounds a balance, and another measure can stand for a loss, as a portfolio's drawdown does.
        bool Bounds(MeasureSpec limited, bool isCeiling) => exposed[limited.Instance].Any(
            loss => loss.Port.Name == limited.Port.Name
                ? isCeiling == (loss.Port.Peak?.Aggregation != Aggregation.Min)
                : LossCoverage.Covers(_campaign, limited, loss));
        var limits = _campaign.Limits.Where(limit => names.Count > 0 && !limit.IsWaived && limit.Statistic != "mean");
        return
            from limit in limits
            from term in ListTerms(limit)
            let isCeiling = limit.AdverseSign * term.Factor > 0
            where term.Measure is { } limited && Bounds(limited, isCeiling)
            select new Allowance(limit, isCeiling ? GetToleratedLoss(limit, term) : 0, term.Cases);
    }

    /// <summary>Returns true if a shock or an attack steals from an instance in one of some named cases.</summary>
    private bool IsRobbed(IWiredInstance owner, AttackRoute route, int[] namedCases)
    {
        bool Steals(ShockSpec shock) => owner.Kind.FindPort(shock.Kind.Shock!.StressInput) is { StartsLoss: true }
            && shock.Targets.Any(target => _plan.WiringVariants.ResolveInstance(target, _settings) == owner.Name);
        var shocks = _campaign.Shocks.IntersectBy(namedCases.SelectMany(named => _stress[named]), shock => shock.Name);
        return shocks.Any(Steals) || FindAttacks(route, namedCases).Any();
    }

    /// <summary>Returns the value at which a term reaches a limit alone.</summary>
    private double GetBound(LimitSpec limit, Term term) =>
        (limit.Limit - _campaign.Measures[limit.Measure].Offset) / term.Factor;

    /// <summary>Returns the loss in USD that a ceiling tolerates. A probability or a share tolerates none.</summary>
    private double GetToleratedLoss(LimitSpec limit, Term term) =>
        limit.Estimator.GetUnit(term.Unit) == Usd.Info ? Math.Max(0, GetBound(limit, term)) : 0;

    private Finding Describe(AttackRoute route)
    {
        var code = route.IsEconomic ? FindingCode.RouteProfitable : FindingCode.RouteNotLimited;
        var finding = new Finding(code, FindingSeverity.Error).With("takes", route.Takes);
        return route.IsEconomic
            ? finding.With("maxTakes", route.MaxTakes).With("cost", route.Cost).With("capital", route.Capital)
                .With("budget", FindBudget(route, _allCases))
            : finding.With("rate", route.AnnualRate);
    }

    /// <summary>Returns the largest theft by a route that each limit allows, if the route concerns it.</summary>
    private IEnumerable<Allowance> ListAllowances(IWiredInstance owner, AttackRoute route)
    {
        var harms = (route.Harms ?? AttackRoute.ListLosses(owner)).ToHashSet();
        var losses = harms.SelectMany(name => Losses[name]).ToList();

        // A simulated mean already counts the thefts that occur at a known rate.
        var limits = _campaign.Limits.Where(limit => !limit.IsWaived)
            .Where(limit => route.AnnualRate is null || limit.IsExact || limit.Statistic != "mean");
        double? GetAllowedAmount(LimitSpec limit, Term term)
        {
            if (IsMeasuredBy(route, term))
            {
                return null;
            }

            var bound = GetBound(limit, term);
            var isCeiling = limit.AdverseSign * term.Factor > 0;
            var isInDollars = limit.Estimator.GetUnit(term.Unit) == Usd.Info;
            var toleratedLoss = GetToleratedLoss(limit, term);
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

            // A total such as an attack's victimLoss contains the loss.
            if (isCeiling && isInDollars && term.Measure is { } total
                && losses.Exists(loss => LossCoverage.Covers(_campaign, total, loss)))
            {
                return toleratedLoss;
            }

            return limit.AdverseSign * term.Factor < 0
                && route.Lowers.FirstOrDefault(lowered => lowered.Measure == term.Name) is { } balance
                ? Math.Max(0, balance.Initial - bound) * balance.UsdPerUnit
                : null;
        }

        return limits
            .SelectMany(ListTerms, (limit, term) => new Allowance(limit, GetAllowedAmount(limit, term), term.Cases))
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
            yield return new Term(name, port.Unit, factor, FindCases(limit, position), _campaign.Measures[index]);
        }

        foreach (var figure in limited.FigureTerms)
        {
            var owner = _plan.WiringVariants.ResolveInstance(figure.Owner, _settings);
            yield return new Term($"{owner}.{figure.Figure}", limited.Port.Unit, figure.Factor, _allCases);
        }
    }

    /// <summary>Returns true if a defence or a small budget explains why a staged attack breaches no limit.</summary>
    private bool IsExcused(AttackRoute route, int[] namedCases) => FindAttacks(route, namedCases).Any()
        && (route.HasDefence || FindBudget(route, namedCases) < (route.Capital ?? route.Cost));

    /// <summary>Returns true if a term is the outcome of an attempt that an attack makes in the term's case.</summary>
    private bool IsMeasuredBy(AttackRoute route, Term term) => term.Name == route.Outcome
        && FindAttacks(route, term.Cases).Any(attack => _plan.GetSchedule(_settings).Of(attack).Severity > 0);

    private IEnumerable<string> FindAttacks(AttackRoute route, int[] namedCases) =>
        route.StagedBy.Intersect(namedCases.SelectMany(named => _stress[named]));

    /// <summary>Returns the largest budget with which this case stages a route, or null.</summary>
    private double? FindBudget(AttackRoute route, int[] namedCases)
    {
        var schedule = _plan.GetSchedule(_settings);
        var staging = _figures.Analysis.Instances.IntersectBy(FindAttacks(route, namedCases), attack => attack.Name);
        return staging.Max(
            attack => attack.FindValue(WellKnownNames.Parameters.Budget) * schedule.Of(attack.Name).Severity);
    }

    /// <summary>A measure or an exact figure within a limit, named after the instance that this case reads.</summary>
    private sealed record Term(string Name, UnitInfo Unit, double Factor, int[] Cases, MeasureSpec? Measure = null);

    /// <summary>The largest theft in USD that is allowed in some named cases, or null if nothing bounds it.</summary>
    private sealed record Allowance(LimitSpec Limit, double? Amount, int[] Cases);

    /// <summary>A route with the name of its instance, and what each limit that concerns it allows.</summary>
    private sealed record BoundRoute(string Owner, AttackRoute Route, List<Allowance> Allowances);
}
