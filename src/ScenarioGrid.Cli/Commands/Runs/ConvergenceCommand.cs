using System.CommandLine;
using ScenarioGrid.Analysis.Convergence;
using ScenarioGrid.Cli.Arguments;
using ScenarioGrid.Cli.Commands.Inputs;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Kernel.Units;
using ScenarioGrid.Reporting.Formats;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Cli.Commands.Runs;

/// <summary>The <c>convergence</c> command: compares one configuration on its own time grid and a finer one.</summary>
internal sealed class ConvergenceCommand
{
    /// <summary>The path-ticks that the finer grid may take if no step is given.</summary>
    private const long DefaultBudget = 2_000_000;

    private readonly CampaignArguments _input = new();
    private readonly Option<int> _workers = CommonOptions.Workers();
    private readonly Option<string> _output = CommonOptions.Output("table", "json");
    private readonly Option<bool> _noColor = CommonOptions.NoColor();
    private readonly Option<bool> _all = new("--all") { Description = "Compare every measure" };

    private readonly Option<long?> _cell = new("--cell")
    {
        Description = "Cell to simulate (default: the current configuration, or else the middle cell)",
        HelpName = "n",
    };

    private readonly Option<string?> _step = new("--step")
    {
        Description = "Longest tick of the finer grid, such as 12s or 5m (default: a few seconds of work)",
        HelpName = "time",
    };

    public static Command Create() => new ConvergenceCommand().CreateCommand();

    private static TimeGrid SelectGrid(Campaign campaign, string? step, int paths)
    {
        TimeGrid? grid;
        if (step is null)
        {
            CommonOptions.Require(!FineGrids.IsOneBlock(campaign, campaign.Grid.LongestTick),
                "no tick of this campaign is longer than one block; to compare with a shorter tick, add --step");
            grid = FineGrids.FindFinest(campaign, DefaultBudget / paths) ?? FineGrids.FindCoarsest(campaign);
        }
        else
        {
            var seconds = TimeoutOption.Parse(step, "--step").TotalSeconds;
            var longest = QuantityFormat.Text(campaign.Grid.LongestTick, Second.Info);
            CommonOptions.Require(seconds > 0 && seconds < campaign.Grid.LongestTick,
                $"--step is {step}, but it must be above 0 and below the campaign's longest tick, {longest}");
            grid = FineGrids.Create(campaign, seconds);
        }

        return grid ?? throw new CommandException(ExitCode.Usage, "the finer grid has too many ticks; increase --step");
    }

    private Command CreateCommand()
    {
        var command = new Command("convergence",
            "Check whether results depend on the time step.\n\n"
            + "Simulates one configuration in the base case on its own time grid and on a finer one, with the same "
            + "market paths (64 unless --paths is given). Compares the means of the measures that objectives and "
            + "limits use. The exit code is 98 if one differs materially.\n\n"
            + "Example: scenariogrid convergence campaign.yaml --cell 4 --step 12s");
        _input.AddTo(command);
        CommonOptions.AddTo(command, _cell, _step, _all, _workers, _output, _noColor);
        command.SetAction(RunAsync);
        return command;
    }

    private async Task<int> RunAsync(ParseResult parsed, CancellationToken stop)
    {
        var workers = CommonOptions.CheckWorkers(parsed.GetValue(_workers));
        var campaign = await _input.ReadAsync(parsed, stop);
        var plan = new ScenarioPlan(campaign);
        var cell = parsed.GetValue(_cell) ?? campaign.Current ?? plan.Cells.Count / 2;
        CommonOptions.Require(cell >= 0 && cell < plan.Cells.Count,
            FormattableString.Invariant($"--cell must be between 0 and {plan.Cells.Count - 1}"));
        var paths = parsed.GetValue(_input.Paths) ?? TimeStepChecker.MaxPaths;
        CommonOptions.Require(paths is >= 8 and <= 65_536, "--paths must be between 8 and 65536");
        int[] measures = parsed.GetValue(_all)
            ? [.. Enumerable.Range(0, campaign.Measures.Count)]
            : [.. MeanComparison.GetJudgedMeasures(campaign)];
        CommonOptions.Require(measures.Length > 0, "the campaign has no objectives or limits to compare; add --all");

        var grid = SelectGrid(campaign, parsed.GetValue(_step), paths);
        var settings = plan.Cells.Settings(cell);
        var options = new ParallelOptions { MaxDegreeOfParallelism = workers, CancellationToken = stop };
        var coupled = new CoupledCase(new CaseRequest(settings, paths), campaign.Grid, grid);
        var runner = new LocalCaseRunner(campaign, options);
        var runs = new Terminal(parsed.GetValue(_noColor)).ShowWhile(
            "simulating on both time grids", () => CoupledSimulation.Run([coupled], measures, runner));
        var simulated = runs[0];
        if (simulated.Error is { } error)
        {
            throw new CommandException(ExitCode.Failed, FormattableString.Invariant($"cell {cell} failed: {error}"));
        }

        MeanComparison[] means = [.. measures.Select(m => MeanComparison.Compute(plan, settings, m, simulated))];
        if (parsed.GetValue(_output) == "json")
        {
            var result = new CheckedCase(cell, StressCase: null, means, [], Error: null);
            var check = new TimeStepCheck(grid.LongestTick, grid.ShortestTick, paths, [result]);
            JsonOutput.Print(json =>
            {
                json.WritePropertyName("timeStepCheck");
                AssessmentJson.ToJson(check).WriteTo(json);
            });
        }
        else
        {
            var caption = FormattableString.Invariant($"Cell {cell} on {paths} paths. ")
                + $"Own grid: {campaign.Grid.Describe()}. Finer grid: {grid.Describe()}.";
            new Terminal(parsed.GetValue(_noColor)).WriteTable(TimeStepText.CreateTable(campaign, caption, means));
        }

        return means.Any(mean => mean.IsMaterial) ? ExitCode.Undecided : ExitCode.Ok;
    }
}
