using System.Text;
using ScenarioGrid.Analysis.Assessment;
using ScenarioGrid.Analysis.Deciding;
using ScenarioGrid.Analysis.Evidence;
using ScenarioGrid.Analysis.Pareto;
using ScenarioGrid.Analysis.Selection;
using ScenarioGrid.Analysis.Tactics;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Engine.Yaml;

namespace ScenarioGrid.Analysis.Search;

/// <summary>The reverse stress test of a campaign: finds the mildest stress that makes a configuration fail.</summary>
/// <remarks><see cref="ReverseStressSearch"/> chooses the severities. This class turns them into campaigns.</remarks>
public sealed class ReverseStressTest
{
    /// <summary>An upper bound on the text of a value in a preset, with its unit and its indentation.</summary>
    private const int MaxValueBytes = 64;

    private readonly Campaign _campaign;
    private readonly IReadOnlyList<StressDirection> _directions;
    private readonly AxisValue[] _configuration;
    private readonly RoundRunner _runRound;
    private readonly List<StressEvaluation> _failedCases = [];
    private Campaign _latestRound;

    private ReverseStressTest(
        Campaign campaign, IReadOnlyList<StressDirection> directions, double[] settings, RoundRunner runRound)
    {
        _campaign = campaign;
        _directions = directions;
        _configuration = [.. campaign.Sweep.Axes.Zip(settings, (axis, value) => new AxisValue(axis, value))];
        _runRound = runRound;
        _latestRound = campaign;
    }

    /// <summary>Finds the breaking points of one configuration.</summary>
    /// <param name="campaign">The campaign.</param>
    /// <param name="cell">The cell of the configuration, or null for the scenario without its sweep.</param>
    /// <param name="runRound">Runs the rounds of the test.</param>
    /// <param name="progress">Receives the state of the search after each round, or null.</param>
    /// <returns>The result, or null if the campaign has no limits or no uncertainty that can be scaled.</returns>
    /// <exception cref="SearchException">The base case could not be computed.</exception>
    public static async Task<ReverseStressResult?> RunAsync(
        Campaign campaign, long? cell, RoundRunner runRound, Action<ReverseStressProgress>? progress = null)
    {
        var directions = StressDirection.FromCampaign(campaign);
        if (campaign.Limits.Count == 0 || directions.Count == 0)
        {
            return null;
        }

        var settings = cell is { } number ? new CellGrid(campaign.Sweep, campaign.Seed).Settings(number) : [];
        return await new ReverseStressTest(campaign, directions, settings, runRound).SearchAsync(progress);
    }

    /// <summary>
    /// Finds the breaking points, and also evaluates the stress cases and challenges a pass, so that
    /// the configuration gets the status that a run would give it. The search alone omits cases that cannot be scaled,
    /// such as another model.
    /// </summary>
    /// <param name="campaign">The campaign.</param>
    /// <param name="cell">The cell of the configuration, or null for the scenario without its sweep.</param>
    /// <param name="host">The workers.</param>
    /// <inheritdoc cref="RunAsync"/>
    public static async Task<ReverseStressResult?> RunAndAssessAsync(Campaign campaign, long? cell, SearchHost host)
    {
        var directions = StressDirection.FromCampaign(campaign);
        var result = await RunAsync(
            campaign, cell, host.RunRoundAsync, progress => host.Log?.AddBrackets(directions, progress));
        if (result is null)
        {
            return null;
        }

        var evaluated = cell is null ? campaign.WithoutSweep() : campaign.WithAllCells().WithoutRacing();
        var number = cell is { } position ? campaign.Sweep.Only?[(int)position] ?? position : 0;
        var results = await host.RunRoundAsync(evaluated, [number], SearchPhase.RequiredStressCases);
        var evidence = GatherEvidence(evaluated, results[0], host.CreateRunner(evaluated), host.Stop);
        var state = new DecisionState(evaluated with { Current = number }, results, evidence);
        return result with { Assessment = RunAssessor.AssessOnlyCell(state) };
    }

    /// <summary>Returns the value of every scalable uncertainty, given the severity in each direction.</summary>
    internal static IEnumerable<AxisValue> GetStressedValues(
        IReadOnlyList<StressDirection> directions, IReadOnlyList<double> severities)
    {
        var moves = directions.SelectMany((direction, index) =>
            direction.Inputs.Select(input => (input.Axis, input.BaseValue, Change: severities[index] * input.Step)));
        return moves.GroupBy(move => move.Axis.Name)
            .Select(same => new AxisValue(same.First().Axis, same.First().BaseValue + same.Sum(move => move.Change)));
    }

    /// <summary>Checks the time step of one configuration, and challenges the configuration if it passes.</summary>
    private static DecisionEvidence GatherEvidence(
        Campaign campaign, CellResult result, ICaseRunner runner, CancellationToken stop)
    {
        var state = new DecisionState(campaign with { Current = result.Cell }, [result], DecisionEvidence.None);
        if (state.Frontier.Cells is [{ MeetsLimits: true }])
        {
            IDecisionStep[] steps = [new TacticStep(), .. DecisionProcess.CreateCheckSteps()];
            state = DecisionProcess.Apply(steps, state, runner, stop);
        }

        return DecisionProcess.CheckTimeStep(state, runner);
    }

    private static RunAssessment Assess(Campaign campaign, CellResult result)
    {
        var grid = new CellGrid(campaign.Sweep, campaign.Seed);
        var assessor = new RunAssessor(
            cellCount: 1, currentCell: null, cell => Frontier.EvaluateCell(campaign, grid, cell));
        assessor.Add(result);
        return assessor.Assess(isFinished: true, disputedCells: 0);
    }

    private static LimitVerdict[] EvaluateLimits(Campaign round, CellResult result) =>
        result.Error is null ? result.EvaluateBaseLimits(round) : [];

    private async Task<ReverseStressResult> SearchAsync(Action<ReverseStressProgress>? progress)
    {
        var search = new ReverseStressSearch([.. _directions.Select(d => d.MaxSeverity)], EvaluateAsync)
        {
            Progress = progress,
        };
        var baseCase = await search.EvaluateBaseCaseAsync();
        if (baseCase.Result.Error is { } error)
        {
            throw new SearchException($"the scenario could not be computed: {error}");
        }

        var assessment = Assess(_latestRound, baseCase.Result);
        var single = baseCase.ViolatesLimit ? [] : await search.SearchSingleAsync();
        var canCombine = !baseCase.ViolatesLimit && _directions.Count > 1;
        var combined = canCombine ? await search.SearchCombinedAsync(single) : null;
        return new ReverseStressResult
        {
            Campaign = _campaign,
            RoundCampaign = _latestRound,
            Directions = _directions,
            BaseCase = baseCase,
            SingleStresses = single,
            CombinedStress = combined,
            FailedCases = _failedCases,
            Assessment = assessment,
        };
    }

    /// <summary>Runs the configuration in some stress cases, each given by its severity in every direction.</summary>
    private async Task<IReadOnlyList<StressEvaluation>> EvaluateAsync(IReadOnlyList<double[]> cases, SearchPhase phase)
    {
        // Every case is a preset of a generated campaign, which must stay within the size of a campaign file.
        var values = _configuration.Concat(GetStressedValues(_directions, new double[_directions.Count])).ToList();
        var caseBytes = values.Sum(value => value.Axis.Name.Length + MaxValueBytes) + MaxValueBytes;
        var room = SpecText.MaxBytes - Encoding.UTF8.GetByteCount(_campaign.Text);
        var fitting = Math.Min(room / caseBytes, CampaignSize.CountFittingPresets(_campaign, values.Count));
        var evaluations = new List<StressEvaluation>();
        foreach (var chunk in cases.Chunk(Math.Max(1, fitting)))
        {
            evaluations.AddRange(await RunRoundAsync(chunk, phase));
        }

        return evaluations;
    }

    private async Task<List<StressEvaluation>> RunRoundAsync(double[][] cases, SearchPhase phase)
    {
        var round = _campaign.WithOnlyVariants(
            cases.Select(severities => _configuration.Concat(GetStressedValues(_directions, severities))));
        _latestRound = round;

        // Cases that round to the same parameter values share a cell.
        long[] cells = [.. round.Sweep.Presets.Select(preset => preset.Cell)];
        var results = (await _runRound(round, [.. cells.Distinct().Order()], phase)).ToDictionary(r => r.Cell);
        var evaluations = cases.Zip(cells, (severities, cell) =>
            new StressEvaluation(severities, results[cell], EvaluateLimits(round, results[cell]))).ToList();
        _failedCases.AddRange(evaluations.Where(evaluation => evaluation.Result.Error is not null));
        return evaluations;
    }
}
