using ScenarioGrid.Analysis.Evidence;
using ScenarioGrid.Analysis.Gating;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Units;

namespace ScenarioGrid.Analysis.Changes;

/// <summary>The cases of one cell, in which other settings are simulated on the same paths.</summary>
internal sealed class PairedCases
{
    /// <summary>The number of paths on which most changes already show an effect (assumed).</summary>
    private const int PilotPaths = 16;

    /// <summary>The relative difference up to which two figures differ only by rounding.</summary>
    private const double Rounding = 1e-7;

    private const double Cent = 0.01;

    private readonly Campaign _stated;
    private readonly ICaseRunner _runner;
    private readonly List<(CaseRequest Request, CellResult Result)> _known = [];

    public PairedCases(DecisionState state, EvaluatedCell cell, ICaseRunner runner)
    {
        Campaign = state.Campaign.WithAllMeasures();
        _stated = state.Campaign;
        _runner = runner;
        var cases = RequiredCase.FindAll(state.Campaign, cell, state.GetResult(cell.Index));
        var byIsStated = cases.ToLookup(required => required.Tactic is null, required => required.Request);
        Stated = [.. byIsStated[true]];
        Tactics = [.. byIsStated[false]];
        Pilot = Stated[0] with { Paths = Math.Min(PilotPaths, Stated[0].Paths) };
    }

    /// <summary>The first paths of the base case.</summary>
    public CaseRequest Pilot { get; }

    /// <summary>The campaign with all its measures, because a change may show in one that is not stored.</summary>
    public Campaign Campaign { get; }

    /// <summary>The base case, followed by the stress cases.</summary>
    public CaseRequest[] Stated { get; }

    /// <summary>The cases with the tactics that were found against the cell.</summary>
    public CaseRequest[] Tactics { get; }

    /// <summary>Every case, with the cheap pilot first.</summary>
    public IEnumerable<CaseRequest> All => [Pilot, .. Stated, .. Tactics];

    /// <summary>Simulates one of the cases in some configurations, unless that has been done.</summary>
    public CellResult[] Run(CaseRequest inCase, params double[][] configurations)
    {
        CellResult? Find(CaseRequest request) => _known.Find(known =>
            known.Request.Settings.SequenceEqual(request.Settings)
            && request == known.Request with { Settings = request.Settings }).Result;

        var requests = CreateRequests(inCase, configurations);
        var missing = Array.FindAll(requests, request => Find(request) is null);
        _known.AddRange(missing.Zip(missing.Length == 0 ? [] : _runner.Run(missing)));
        return Array.ConvertAll(requests, request => Find(request)!);
    }

    /// <summary>Lets idle workers start cases that will be run in some configurations. Returns null if there are none.
    /// </summary>
    public Guess? Anticipate(IEnumerable<CaseRequest> cases, params double[][] configurations) =>
        _runner.CreateGuess()?.Start(Chance.Likely, cases.SelectMany(inCase => CreateRequests(inCase, configurations)));

    /// <summary>Returns the exact figures of one of the cases in a configuration.</summary>
    public CaseFigures GetFigures(CaseRequest inCase, double[] configuration)
    {
        var plan = CaseSimulator.CreatePlan(Campaign, Configure(inCase, configuration));
        return new CaseFigures(plan, plan.Cells.Settings(0));
    }

    /// <summary>Returns a case with its losses at their peaks, continued for the slowest configuration.</summary>
    public CaseRequest Continue(CaseRequest inCase, params double[][] configurations)
    {
        var continuations = configurations.Select(values => Continuation.Create(_stated, Configure(inCase, values)));
        return inCase with { MeasuresPeaks = true, Continuation = continuations.MaxBy(wait => wait.Horizon) };
    }

    /// <summary>Returns true if the mean of a measure differs by more than rounding.</summary>
    public bool Differs(CellResult before, CellResult after, int measure) =>
        Differs(before, after, measure, mean => mean.Value);

    /// <summary>Returns the rise of the mean of a measure.</summary>
    public double GetRise(CellResult before, CellResult after, int measure) =>
        GetMean(after, measure).Value - GetMean(before, measure).Value;

    /// <summary>Returns true if the spread of a measure across paths differs by more than rounding.</summary>
    public bool DiffersInSpread(CellResult before, CellResult after, int measure) =>
        Differs(before, after, measure, mean => mean.StandardError);

    /// <summary>Returns the request for the same case in another configuration.</summary>
    public static CaseRequest Configure(CaseRequest inCase, double[] settings) =>
        inCase with { Settings = [.. settings, .. inCase.Settings[settings.Length..]] };

    private static CaseRequest[] CreateRequests(CaseRequest inCase, double[][] configurations)
    {
        var measured = inCase with { IncludesUnstoredMeasures = !inCase.MeasuresOnlyCriteria };
        return Array.ConvertAll(configurations, settings => Configure(measured, settings));
    }

    private Estimate GetMean(CellResult result, int measure) =>
        result.At(measure, Campaign.Statistics.ToList().IndexOf("mean"), Campaign.Statistics.Count);

    private bool Differs(CellResult before, CellResult after, int measure, Func<Estimate, double> select)
    {
        var first = GetMean(before, measure);
        var second = GetMean(after, measure);
        var smallest = Campaign.Measures[measure].Port.Unit == Usd.Info ? Cent : Rounding * Rounding;
        var size = Math.Min(Math.Abs(first.Value), Math.Abs(second.Value));
        return first.HasData != second.HasData || Math.Abs(select(first) - select(second)) > Rounding * size + smallest;
    }
}
