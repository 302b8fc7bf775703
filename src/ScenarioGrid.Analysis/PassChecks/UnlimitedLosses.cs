using ScenarioGrid.Analysis.Assumptions;
using ScenarioGrid.Analysis.Checks;
using ScenarioGrid.Analysis.Gating;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Analysis.PassChecks;

/// <summary>A loss without a limit, in the case in which it is largest.</summary>
/// <param name="Case">The case.</param>
/// <param name="Finding">The finding that asks for a limit.</param>
/// <param name="Measure">The index of the loss among all measures.</param>
/// <param name="Ceiling">The figure that a limit on its VaR 95 must exceed.</param>
internal sealed record UnlimitedLoss(RequiredCase Case, Finding Finding, int Measure, double Ceiling);

/// <summary>The search for the thefts and the bad debt that the cases of one cell show, and no limit covers.</summary>
/// <remarks>
/// A case shows a loss if its VaR 95 is above rounding error. After the horizon, only a loss that a control without
/// stress lacks counts, because random thefts occur in any wait that is long enough. A rule without random events
/// has no such excuse. <see cref="RareLosses"/> adds the losses on fewer paths.
/// </remarks>
internal sealed class UnlimitedLosses(CellInspector inspector)
{
    /// <summary>The loss in dollars that is treated as rounding error.</summary>
    public const double Negligible = 1;

    private const string Tail = "p95";
    private const string Median = "p50";

    /// <summary>The largest share of paths that a limit may ignore and still cover a loss.</summary>
    private const double MaxIgnoredShare = 0.5;

    /// <summary>The paths that show whether a loss follows the horizon (assumed).</summary>
    private const int LaterPaths = 2 * CellInspector.ScreeningPaths;

    /// <summary>The draws of the assumed inputs that a suggested limit allows for (assumed).</summary>
    private const int Draws = 16;

    private readonly Campaign _campaign = inspector.Campaign.WithAllMeasures();

    /// <summary>Returns true for a theft or bad debt, as opposed to a running cost or a part of another loss.</summary>
    public static bool NeedsLimit(MeasureSpec measure) => measure.IsMainLoss;

    /// <summary>Returns true if the stored base case of a cell shows such a loss. Nothing is simulated.</summary>
    public static bool AreInSweep(Campaign campaign, EvaluatedCell cell, CellResult result)
    {
        var plan = new ScenarioPlan(campaign);
        var wired = plan.WiringVariants.ResolveCampaign(campaign, cell.Settings);
        return ListUnlimited(wired, UnusedAlternatives.Find(plan, cell.Index))
            .Any(measure => Read(campaign, result, measure, Tail).Value > Negligible);
    }

    /// <summary>Returns the losses, largest first, or null if a case could not be simulated.</summary>
    public List<UnlimitedLoss>? Find(List<RequiredCase> cases)
    {
        var unused = UnusedAlternatives.Find(new ScenarioPlan(inspector.Campaign), inspector.Cell.Index);
        var getUnlimited = inspector.AnalyseByWiring(wired => ListUnlimited(wired, unused));
        var exposed = cases.FindAll(required => getUnlimited(required).Count > 0);
        inspector.Run(exposed.SelectMany(required => ListFirstRequests(required, getUnlimited(required))));

        var sightings = new List<Sighting>();
        foreach (var required in exposed)
        {
            var losses = getUnlimited(required);
            if (FindByHorizon(required, losses) is not { } early || FindLater(required, losses) is not { } late)
            {
                return null;
            }

            sightings.AddRange([.. early, .. late]);
        }

        // The last stress case combines the others.
        var stated = exposed.FindAll(required => required.Tactic is null);
        var varied = stated.Take(1).Union(stated.TakeLast(1));
        sightings.AddRange(varied.SelectMany(required => FindUnderAssumptions(required, getUnlimited(required))));

        // A limit on a whole loss covers its parts.
        var shown = sightings.Select(sighting => _campaign.Measures[sighting.Measure]).Distinct().ToList();
        sightings.RemoveAll(part =>
            shown.Exists(whole => LossCoverage.IsPartOf(_campaign.Measures[part.Measure], whole)));
        var largestFirst = sightings.OrderBy(sighting => sighting.IsAssumed).ThenByDescending(s => s.Value);
        var common = largestFirst.GroupBy(sighting => sighting.Measure).Select(Describe).ToList();
        return new RareLosses(inspector, common).Find(cases);
    }

    /// <summary>Returns the indices of the losses that no limit covers.</summary>
    /// <remarks>A limit on one part of a loss says nothing about the others, so they count as losses too.</remarks>
    public static List<int> ListUnlimited(Campaign wired, IReadOnlySet<string> unusedInstances)
    {
        var wholes = wired.Measures.Where(NeedsLimit).ToLookup(measure => measure.Instance);
        bool IsPart(MeasureSpec part) => wholes[part.Instance].Any(whole => LossCoverage.IsPartOf(part, whole));
        return
        [
            .. from index in Enumerable.Range(0, wired.Measures.Count)
               let measure = wired.Measures[index]
               where NeedsLimit(measure) || IsPart(measure)
               where !unusedInstances.Contains(wired.Instances[measure.Instance].Name)
               where !LossCoverage.IsLimited(wired, measure, MaxIgnoredShare)
               select index,
        ];
    }

    /// <summary>Returns one of the statistics that every measure has.</summary>
    public static Estimate Read(Campaign campaign, CellResult result, int measure, string statistic) =>
        result.At(measure, campaign.Statistics.ToList().IndexOf(statistic), campaign.Statistics.Count);

    /// <summary>Returns the request for all measures on the first paths of a case.</summary>
    public static CaseRequest CreateRequest(RequiredCase required, int paths) =>
        required.Request with { Paths = Math.Min(paths, required.Request.Paths), IncludesUnstoredMeasures = true };

    /// <summary>Returns that request with some inputs changed.</summary>
    public static CaseRequest Vary(RequiredCase required, IEnumerable<InputOverride> changes, int paths) =>
        CreateRequest(required, paths) with { Overrides = [.. required.Request.Overrides, .. changes] };

    /// <summary>Returns the result of the sweep if it has all the losses of a case.</summary>
    public static CellResult? FindSwept(CellInspector inspector, RequiredCase required, List<int> losses) =>
        required.Id == CaseId.Base && losses.Max() < inspector.Campaign.Measures.Count ? inspector.SweptResult : null;

    /// <summary>Returns the measure of a loss at its peak, or null if a result has none.</summary>
    public static int? FindPeak(Campaign campaign, int measure, CellResult result)
    {
        var loss = campaign.Measures[measure];
        var name = $"{campaign.Instances[loss.Instance].Name}.{loss.Port.Peak?.Port}";
        var peak = campaign.IndexInCase(name, loss.Case);
        return peak >= 0 && peak < result.Estimates.Length / campaign.Statistics.Count ? peak : null;
    }

    private IEnumerable<CaseRequest> ListFirstRequests(RequiredCase required, List<int> losses)
    {
        if (FindSwept(inspector, required, losses) is null)
        {
            yield return CreateRequest(required, inspector.GetTailPaths(required));
        }

        if (ListPending(required, losses).Count > 0)
        {
            var continuation = inspector.GetContinuation(required);
            yield return CreateRequest(required, GetLaterPaths(required)) with { Continuation = continuation };
        }
    }

    /// <summary>Returns the losses that can follow the horizon for another reason than chance.</summary>
    private List<int> ListPending(RequiredCase required, List<int> losses) =>
        inspector.GetContinuation(required).HasUnfinishedStress ? losses : losses.FindAll(IsScheduled);

    /// <summary>Returns true for the loss of a rule without random events, which needs no stress to fall due.</summary>
    private bool IsScheduled(int measure) =>
        _campaign.Instances[_campaign.Measures[measure].Instance].Kind.Program is { HasRandomEvents: false };

    private int GetLaterPaths(RequiredCase required) => Math.Min(LaterPaths, inspector.GetTailPaths(required));

    private List<Sighting>? FindByHorizon(RequiredCase required, List<int> losses)
    {
        if (FindSwept(inspector, required, losses) is { } swept)
        {
            return ListShown(required, losses, swept);
        }

        List<Sighting>? Simulate(int paths) => inspector.Run(CreateRequest(required, paths)) is [{ Error: null } result]
            ? ListShown(required, losses, result)
            : null;
        var screened = Simulate(inspector.GetTailPaths(required));
        return screened is { Count: > 0 } ? Simulate(_campaign.Paths) : screened;
    }

    /// <summary>Returns the losses at the ends of the ranges under <c>assumptions</c>.</summary>
    /// <remarks>A corner that cannot be simulated is left to the check of the assumed inputs.</remarks>
    private IEnumerable<Sighting> FindUnderAssumptions(RequiredCase required, List<int> losses)
    {
        if (_campaign.Assumptions.Count == 0)
        {
            return [];
        }

        var varied = CreateVariedCase(required);
        var corners = new AdverseCorner(varied).ListChanged().ConvertAll(varied.Set);
        List<Sighting>[] Simulate(IEnumerable<IEnumerable<InputOverride>> chosen, int paths) =>
            Array.ConvertAll(
                inspector.Run(chosen.Select(changes => Vary(required, changes, paths))),
                result => result.Error is null ? ListShown(required, losses, result) : []);
        var screened = corners.Zip(Simulate(corners, varied.PilotPaths))
            .SelectMany(corner => corner.Second, (corner, sighting) => (Changes: corner.First, Sighting: sighting));
        var worst = screened.GroupBy(entry => entry.Sighting.Measure)
            .Select(entries => entries.MaxBy(entry => entry.Sighting.Value).Changes).Distinct();
        return Simulate(worst, _campaign.Paths).SelectMany(all => all, (_, one) => one with { IsAssumed = true });
    }

    /// <summary>Returns the amount by which a draw of the assumed inputs can raise the median of a loss.</summary>
    private double EstimateShift(Sighting sighting)
    {
        var varied = CreateVariedCase(sighting.Case);
        var draws = Enumerable.Range(0, varied.Assumptions.Length == 0 ? 0 : Draws).Select(varied.Draw);
        var changes = draws.Select(varied.Set).Prepend([]);
        var results = inspector.Run(changes.Select(draw => Vary(sighting.Case, draw, CellInspector.ScreeningPaths)));
        var medians = results.Where(result => result.Error is null)
            .Select(result => Read(_campaign, result, sighting.Measure, Median).Value).DefaultIfEmpty().ToList();
        return medians.Max() - medians[0];
    }

    private VariedCase CreateVariedCase(RequiredCase required) =>
        new(new ScenarioPlan(inspector.Campaign), required.Id.StressCase, required.Request);

    private List<Sighting>? FindLater(RequiredCase required, List<int> losses)
    {
        if (ListPending(required, losses) is not [_, ..] pending)
        {
            return [];
        }

        var continuation = inspector.GetContinuation(required);
        List<Sighting>? Simulate(int paths)
        {
            var request = CreateRequest(required, paths) with { Continuation = continuation };
            if (inspector.Run(request) is not [{ Error: null } stressed])
            {
                return null;
            }

            var shown = ListShown(required, pending, stressed);
            var control = request with { Continuation = continuation with { IsControl = true } };
            return shown.Count > 0 && inspector.Run(control) is [{ Error: null } calm]
                ? shown.FindAll(sighting => IsStaged(sighting.Measure, stressed, calm))
                : shown;
        }

        var screened = Simulate(GetLaterPaths(required));
        var confirmed = screened is { Count: > 0 } ? Simulate(_campaign.Paths) : screened;
        return confirmed?.ConvertAll(sighting => sighting with { IsLater = true });
    }

    /// <remarks>
    /// In a long wait, random thefts reach the tail of the control. The median then shows the stress.
    /// </remarks>
    private bool IsStaged(int measure, CellResult stressed, CellResult control) =>
        IsScheduled(measure) || !Shows(control, measure, Tail)
        || (Shows(stressed, measure, Median) && !Shows(control, measure, Median));

    private bool Shows(CellResult result, int measure, string statistic) =>
        Read(_campaign, result, measure, statistic).Value > Negligible;

    private List<Sighting> ListShown(RequiredCase required, List<int> losses, CellResult result)
    {
        var statistic = _campaign.UsesMedians(required.Request.Settings) ? Median : Tail;
        Sighting Measure(int measure)
        {
            // A limit must also hold at 95 % confidence, and at the peak of its loss.
            var loss = Read(_campaign, result, measure, statistic);
            var worst = Read(_campaign, result, FindPeak(_campaign, measure, result) ?? measure, statistic);
            double[] ceilings = [loss.Value, loss.High, worst.Value, worst.High];
            return new Sighting(required, measure, loss.Value, ceilings.Where(double.IsFinite).DefaultIfEmpty().Max());
        }

        var shown = losses.FindAll(measure => Shows(result, measure, statistic));
        return shown.Count == 0 || inspector.IsRefusedByAttacker(required, result) ? [] : shown.ConvertAll(Measure);
    }

    private UnlimitedLoss Describe(IEnumerable<Sighting> largestFirst)
    {
        var largest = largestFirst.First();
        var measure = _campaign.Measures[largest.Measure];
        var exposure = DeclaredExposure.GetLargest(_campaign, largest.Case.Request.Settings, [measure.Instance]);

        // The new limit must also hold when the assumed inputs vary.
        var varied = largest.IsAssumed ? 0 : largest.Ceiling + EstimateShift(largest);
        var ceiling = Math.Max(
            largestFirst.Max(sighting => sighting.Ceiling), exposure > 0 ? Math.Min(varied, exposure) : varied);
        var missing = MissingLimit.Create(_campaign, measure, Tail, ceiling);
        var finding = new Finding(FindingCode.LossNotLimited, FindingSeverity.Error)
        {
            Subject = measure.Name,
            Parent = largest.Case.Id.StressCase,
            Missing = missing,
        };
        var horizon = largest.IsLater ? inspector.GetContinuation(largest.Case).Horizon : (double?)null;
        finding = finding.With(largest.IsAssumed ? "assumedValue" : "value", largest.Value).With("horizon", horizon);
        return new UnlimitedLoss(largest.Case, finding.With("exposure", exposure), largest.Measure, ceiling);
    }

    /// <summary>The estimate of a loss in one case, and the figure that a limit on it must exceed.</summary>
    private sealed record Sighting(RequiredCase Case, int Measure, double Value, double Ceiling, bool IsLater = false)
    {
        /// <summary>True if the estimate is for an end of the ranges under <c>assumptions</c>.</summary>
        public bool IsAssumed { get; init; }
    }
}
