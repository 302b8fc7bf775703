using ScenarioGrid.Analysis.Assumptions;
using ScenarioGrid.Analysis.Checks;
using ScenarioGrid.Analysis.Gating;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Components;
using static ScenarioGrid.Analysis.PassChecks.UnlimitedLosses;

namespace ScenarioGrid.Analysis.PassChecks;

/// <summary>The search for large losses on the few paths that a percentile ignores.</summary>
/// <remarks>
/// Such a loss either has no limit and a VaR 95 of zero, or only limits on percentiles far below its tail. The tail is
/// the observed one. An allowance for an unseen path would hold up every campaign that has no loss at all.
/// </remarks>
/// <param name="inspector">The simulations of the cell.</param>
/// <param name="common">The losses that <see cref="UnlimitedLosses"/> has found by their VaR 95.</param>
internal sealed class RareLosses(CellInspector inspector, List<UnlimitedLoss> common)
{
    /// <summary>The multiple of a limit on a percentile that the mean of the ignored paths may reach.</summary>
    /// <remarks>
    /// The ratio was measured on the templates and examples, in up to twelve configurations each: the base case and the
    /// last stated stress case, on at most 256 paths. It was at most 1.0 wherever all limits held, in the 21 campaigns
    /// that limit a loss by a percentile and had such a configuration. Where only other limits failed, it was at most
    /// 2.4, apart from random thefts. Losing a third of the debt on 3 % of the paths gives 8.7 for a limit of 2.5 %.
    /// </remarks>
    private const double MaxTailRatio = 3;

    /// <summary>The share of an instance's exposure from which an ES 95 is large (assumed).</summary>
    private const double MinTailShare = 0.001;

    /// <summary>The paths from which a limit on VaR 99 can be met at 95 % confidence, ln 0.025 / ln 0.99.</summary>
    private const int MinPathsOfVaR99 = 368;

    /// <summary>The paths that lose everything, for which the test of a mean allows although it sees none.</summary>
    private const double UnseenPaths = 3.7;

    private const string Mean = "mean";
    private const string VaR99 = "p99";
    private const string Shortfall99 = "es99";

    private readonly Campaign _campaign = inspector.Campaign.WithAllMeasures();

    private ScenarioPlan Plan => field ??= new ScenarioPlan(_campaign);

    private IReadOnlySet<string> Unused => field ??= UnusedAlternatives.Find(Plan, inspector.Cell.Settings);

    private Func<RequiredCase, Coverage> GetCoverage => field ??= inspector.AnalyseByWiring(wired =>
    {
        var unlimited = ListUnlimited(wired, Unused);
        var percentiles = Enumerable.Range(0, wired.Limits.Count).Where(i => wired.Limits[i].GetToleratedShare() > 0);
        return new Coverage(wired, unlimited, ListUncovered(wired, percentiles).Except(unlimited).Any());
    });

    /// <summary>Returns the common losses and then the rare ones, or null if a case could not be simulated.</summary>
    /// <remarks>A common loss with a heavy tail gets a limit that covers that tail too.</remarks>
    public List<UnlimitedLoss>? Find(List<RequiredCase> cases)
    {
        var judged = cases.FindAll(required => !_campaign.UsesMedians(required.Request.Settings));
        inspector.Run(judged.Where(required => GetCoverage(required).RestsOnPercentile).Select(CreateScreening));
        var suspects = judged.FindAll(IsSuspect);
        var results = inspector.Run(suspects.Select(CreateFullRequest));
        if (Array.Exists(results, result => result.Error is not null))
        {
            return null;
        }

        var sightings = suspects.Zip(results, ListSightings).SelectMany(found => found).ToList();
        var rare = sightings.Where(part => !sightings.Exists(whole => IsPartOf(part.Measure, whole.Measure)))
            .OrderByDescending(sighting => sighting.Value).DistinctBy(sighting => sighting.Measure).ToList();
        List<UnlimitedLoss> losses = [.. common];
        foreach (var sighting in rare)
        {
            var known = common.FindIndex(loss => loss.Measure == sighting.Measure);
            var loss = known >= 0 ? common[known] : Describe(sighting);
            loss = loss with { Finding = loss.Finding with { Missing = SuggestLimit(sighting, loss.Ceiling, cases) } };
            losses = known >= 0 ? [.. losses[..known], loss, .. losses[(known + 1)..]] : [.. losses, loss];
        }

        return losses;
    }

    /// <summary>Returns true if the paths that a limit ignores are far beyond it on average.</summary>
    /// <remarks>A gain or a balance has no natural zero, so its distances are taken from the best path.</remarks>
    private static bool IgnoresTail(LimitSpec limit, double[] values)
    {
        var worstFirst = values.Where(value => !double.IsNaN(value)).Select(value => limit.AdverseSign * value)
            .OrderDescending().ToArray();
        if (worstFirst.Length == 0)
        {
            return false;
        }

        var ignored = limit.GetToleratedShare() * worstFirst.Length;
        var mean = worstFirst.Take((int)Math.Ceiling(ignored))
            .Select((value, rank) => value * Math.Min(1, ignored - rank)).Sum() / ignored;
        var origin = Math.Min(0, worstFirst[^1]);
        return mean - origin > MaxTailRatio * (limit.AdverseSign * limit.Limit - origin);
    }

    /// <summary>Returns the request that the check of peaks makes too. A peak is at least the final loss.</summary>
    private CaseRequest CreateScreening(RequiredCase required) =>
        inspector.CreateRequest(required, inspector.GetTailPaths(required));

    private CaseRequest CreateFullRequest(RequiredCase required) =>
        CreateRequest(required, _campaign.Paths) with { KeepsPathValues = true };

    /// <summary>Returns true if the simulations that other checks need too suggest a rare loss.</summary>
    private bool IsSuspect(RequiredCase required)
    {
        var coverage = GetCoverage(required);
        if (coverage.RestsOnPercentile && inspector.Run(CreateScreening(required))[0] is var screened
            && (screened.Error is not null || ListIgnored(required, screened).Any()))
        {
            return true;
        }

        if (coverage.Unlimited.Count == 0)
        {
            return false;
        }

        var first = FindSwept(inspector, required, coverage.Unlimited)
            ?? inspector.Run(CreateRequest(required, inspector.GetTailPaths(required)))[0];
        return coverage.Unlimited.Exists(measure => IsLarge(required, first, measure));
    }

    private IEnumerable<Sighting> ListSightings(RequiredCase required, CellResult result)
    {
        var unlimited = GetCoverage(required).Unlimited;
        var large = unlimited.Concat(ListIgnored(required, result))
            .Where(measure => IsLarge(required, result, measure));
        return
            from measure in large
            where !inspector.IsRefusedByAttacker(required, result) && !IsAcceptedTheft(required, result, measure)
            let value = Read(_campaign, result, measure, Shortfall99).Value
            select new Sighting(required, result, measure, value, HasLimit: !unlimited.Contains(measure));
    }

    /// <summary>Returns the losses whose limits all hold, but ignore the tail of a result.</summary>
    private IEnumerable<int> ListIgnored(RequiredCase required, CellResult result)
    {
        var coverage = GetCoverage(required);
        bool Ignores(LimitSpec limit, int index) => limit is { IsWaived: false, IsExact: false }
            && limit.GetToleratedShare() > 0 && required.Limits[index].Verdict == Verdict.Pass
            && IgnoresTail(limit, result.PathValues[index]);
        var blind = _campaign.Limits.Index().Where(limit => Ignores(limit.Item, limit.Index)).ToList();
        return blind.Count == 0
            ? []
            : ListUncovered(coverage.Wired, blind.Select(limit => limit.Index)).Except(coverage.Unlimited);
    }

    /// <summary>Returns the losses that have no limit once some limits are removed.</summary>
    private List<int> ListUncovered(Campaign wired, IEnumerable<int> removed)
    {
        var kept = Enumerable.Range(0, wired.Limits.Count).Except(removed).Select(index => wired.Limits[index]);
        return ListUnlimited(wired with { Limits = [.. kept] }, Unused);
    }

    /// <summary>Returns true if a tail matters, and the limit that is suggested for a common loss would ignore it.
    /// </summary>
    private bool IsLarge(RequiredCase required, CellResult result, int measure)
    {
        var tail = BoundTail(result, measure);
        var ceiling = common.Find(loss => loss.Measure == measure)?.Ceiling ?? 0;
        return tail > Math.Max(Negligible, MaxTailRatio * ceiling)
            && !common.Exists(whole => IsPartOf(measure, whole.Measure))
            && tail > MinTailShare * GetExposure(required, measure);
    }

    /// <summary>Returns an upper bound on the ES 95 of a loss, which is exact if its VaR 95 is zero.</summary>
    private double BoundTail(CellResult result, int measure)
    {
        double Get(string statistic) => Read(_campaign, result, measure, statistic).Value;
        return Math.Min(Get(Mean) / 0.05, 0.8 * Get(VaR99) + 0.2 * Get(Shortfall99));
    }

    /// <summary>Returns true if a limit on <c>annualLoss</c> accepts the random thefts that cause a tail.</summary>
    /// <remarks>They cause it if most of it remains without any stress and in calm markets.</remarks>
    private bool IsAcceptedTheft(RequiredCase required, CellResult result, int measure)
    {
        var system = new WiredSystem(Plan, required.Request.Settings);
        var accepted = _campaign.Limits.SelectMany(limit => _campaign.Measures[limit.Measure].FigureTerms)
            .Where(term => term.Figure == ExactFigure.AnnualLoss).Select(term => system.Resolve(term.Owner));
        var sources = system.FindSources(_campaign.Instances[_campaign.Measures[measure].Instance]);
        var calm = new Continuation(_campaign.Grid.Horizon, HasUnfinishedStress: false) { IsControl = true };
        return accepted.Intersect(sources).Any()
            && inspector.Run(CreateFullRequest(required) with { Continuation = calm }) is [{ Error: null } control]
            && 2 * BoundTail(control, measure) >= BoundTail(result, measure);
    }

    private bool IsPartOf(int part, int whole) =>
        LossCoverage.IsPartOf(_campaign.Measures[part], _campaign.Measures[whole]);

    private double GetExposure(RequiredCase required, int measure) =>
        DeclaredExposure.GetLargest(_campaign, required.Request.Settings, [_campaign.Measures[measure].Instance]);

    private UnlimitedLoss Describe(Sighting sighting)
    {
        var finding = new Finding(FindingCode.LossNotLimited, FindingSeverity.Error)
        {
            Subject = _campaign.Measures[sighting.Measure].Name,
            Parent = sighting.Case.Id.StressCase,
        };
        finding = finding.With("value", sighting.Value).With("tailShare", 0.01)
            .With("maxTailRatio", sighting.HasLimit ? MaxTailRatio : null)
            .With("exposure", GetExposure(sighting.Case, sighting.Measure));
        return new UnlimitedLoss(sighting.Case, finding, sighting.Measure, Ceiling: 0);
    }

    /// <summary>Returns a limit that covers the tail of a loss, and that holds in every case and check.</summary>
    /// <remarks>
    /// It is on VaR 99 if that shows the loss and can be decided. Otherwise it is on the mean, whose test needs a known
    /// exposure.
    /// </remarks>
    private MissingLimit SuggestLimit(Sighting sighting, double minCeiling, List<RequiredCase> cases)
    {
        var measure = sighting.Measure;
        var showsLoss = MaxTailRatio * Read(_campaign, sighting.Result, measure, VaR99).Value > sighting.Value;
        var exposure = cases.Max(required => GetExposure(required, measure));
        var statistic = (showsLoss && _campaign.Paths >= MinPathsOfVaR99) || exposure == 0 ? VaR99 : Mean;
        IEnumerable<double> ListCeilings(CaseRequest request, CellResult result)
        {
            var tested = _campaign.UsesMedians(request.Settings) ? StressCase.ToMedian(statistic) : statistic;
            foreach (var limited in new[] { measure, FindPeak(_campaign, measure, result) }.OfType<int>())
            {
                var estimate = Read(_campaign, result, limited, tested);
                yield return estimate.Value;
                yield return request.Paths > CellInspector.ScreeningPaths ? estimate.High : 0;
                yield return tested == VaR99 ? Read(_campaign, result, limited, Shortfall99).Value : 0;
            }
        }

        var requests = ListTests(cases).Append(CreateFullRequest(sighting.Case)).ToList();
        var simulated = requests.Zip(inspector.Run(requests)).Where(pair => pair.Second.Error is null);
        var ceilings = simulated.SelectMany(pair => ListCeilings(pair.First, pair.Second)).Where(double.IsFinite);
        var allowance = statistic == Mean ? UnseenPaths * exposure / _campaign.Paths : 0;
        var ceiling = ceilings.Append(minCeiling).Max() + allowance;
        return MissingLimit.Create(_campaign, _campaign.Measures[measure], statistic, ceiling);
    }

    /// <summary>Lists the simulations in which a new limit must hold.</summary>
    private IEnumerable<CaseRequest> ListTests(List<RequiredCase> cases)
    {
        foreach (var required in cases)
        {
            var request = CreateRequest(required, inspector.GetTailPaths(required));
            var continuation = inspector.GetContinuation(required);
            yield return continuation.HasUnfinishedStress ? request with { Continuation = continuation } : request;
        }

        // The last stress case combines the others.
        var stated = cases.FindAll(required => required.Tactic is null);
        foreach (var required in stated.Take(1).Union(stated.TakeLast(1)))
        {
            var varied = new VariedCase(new ScenarioPlan(inspector.Campaign), required.Id.StressCase, required.Request);
            foreach (var corner in new AdverseCorner(varied).ListChanged())
            {
                yield return Vary(required, varied.Set(corner), _campaign.Paths);
            }
        }
    }

    /// <summary>The limits of the cases that share one wiring.</summary>
    /// <param name="Wired">The campaign as those cases wire it.</param>
    /// <param name="Unlimited">The losses without a limit.</param>
    /// <param name="RestsOnPercentile">True if only limits on percentiles cover some other loss.</param>
    private sealed record Coverage(Campaign Wired, List<int> Unlimited, bool RestsOnPercentile);

    /// <summary>A rare loss in one case, with the mean of its worst 1 % of the paths.</summary>
    private sealed record Sighting(RequiredCase Case, CellResult Result, int Measure, double Value, bool HasLimit);
}
