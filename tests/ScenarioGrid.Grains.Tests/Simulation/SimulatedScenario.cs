using System.Globalization;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Grains.Contracts;
using ScenarioGrid.Grains.Execution;

namespace ScenarioGrid.Grains.Tests.Simulation;

/// <summary>
/// The behaviour of a simulated cell, which is a pure function of the campaign's seed and the cell's number.
/// </summary>
public enum CellBehaviour
{
    /// <summary>The cell returns a valid result.</summary>
    Succeeds,

    /// <summary>The cell's result is an error.</summary>
    Fails,

    /// <summary>The engine throws an exception on the cell.</summary>
    Throws,

    /// <summary>The cell never finishes, so its worker gets a timeout.</summary>
    Hangs,

    /// <summary>The cell crashes its process.</summary>
    Crashes,
}

/// <summary>A scenario grain that takes virtual time and computes a pure function.</summary>
internal sealed class SimulatedScenario(Simulation simulation, Node node, PlanCache plans) : IScenarioGrain
{
    private readonly Queue<long> _cells = [];
    private ScenarioPlan _plan = null!;
    private PlanReference _reference = null!;
    private double _secondsLeft;
    private bool _handsBack;

    private SimulationOptions Options => simulation.Options;

    private int? Case => _reference.Case is { } text ? int.Parse(text, CultureInfo.InvariantCulture) : null;

    private bool IsWrongGuess => Case >= SimulatedDecision.FirstWrongGuess;

    public async Task Begin(PlanReference reference, Assignment assignment)
    {
        try
        {
            _plan = await plans.GetAsync(reference.Campaign, reference.ContentHash);
        }
        catch (StoreException e)
        {
            throw GridExceptionFilter.ToGridException(e, nameof(Begin));
        }

        _reference = reference;
        _secondsLeft = 0;
        _handsBack = assignment.MayBeDivided && Options.Ranges > 0;
        _cells.Clear();
        foreach (var cell in assignment.Cells)
        {
            _cells.Enqueue(cell);
        }
    }

    public async Task<WorkReport> Advance(CancellationToken cancellation)
    {
        cancellation.ThrowIfCancellationRequested();
        if (_handsBack)
        {
            await node.Delay(TimeSpan.FromSeconds(Options.SliceSeconds), cancellation);
            return new WorkReport([], PathTicks: 1) { IsHandedBack = true };
        }

        var loop = node.Loop;
        var results = new List<byte[]>();
        var finishedCells = new List<long>();
        var secondsSpent = 0.0;
        while (_cells.Count > 0 && secondsSpent < Options.SliceSeconds)
        {
            var cell = _cells.Peek();
            if (_secondsLeft <= 0)
            {
                // A new cell takes between 0.2 and 1.8 times the mean duration.
                _secondsLeft = Options.CellSeconds * (0.2 + 1.6 * loop.Random.NextDouble());
                _secondsLeft *= IsWrongGuess ? Options.WrongGuessLength : 1;
                simulation.Durations.Add(_secondsLeft);
            }

            var step = Math.Min(_secondsLeft, Options.SliceSeconds - secondsSpent);
            _secondsLeft -= step;
            secondsSpent += step;
            if (_secondsLeft <= 0)
            {
                await InjectFailure(cell, cancellation);
                results.Add(Result(cell));
                finishedCells.Add(cell);
                _cells.Dequeue();
            }
        }

        await node.Delay(TimeSpan.FromSeconds(secondsSpent * node.Slowness), cancellation);
        finishedCells.ForEach(cell => simulation.RecordExecution(_reference.Campaign, -Case ?? cell));
        return new WorkReport([.. results], results.Count);
    }

    public Task End() => Task.CompletedTask;

    private byte[] Result(long cell)
    {
        var result = Case is { } number
            ? new CellResult(0, [new Estimate(number, 0, 1, 0.5, 16)], null)
            : SimulatedCells.GetResult(_plan.Campaign.Seed, cell, Options);
        var isDisputed = IsWrongGuess && Options.SilosDisagreeOnWrongGuesses;
        if (isDisputed || SimulatedCells.IsWrong(node, _plan.Campaign.Seed, Case ?? cell))
        {
            // The wrong value depends on the machine's number, so two faulty silos do not agree.
            var wrongEstimate = new Estimate(node.Name[1], 0, 1, 0.5, 16);
            return (result with { Estimates = [wrongEstimate], Error = null }).ToBytes();
        }

        return (result.Error is null ? result : result with { Error = $"numeric-fault on {node.Name}" }).ToBytes();
    }

    private async Task InjectFailure(long cell, CancellationToken cancellation)
    {
        if (node.FailsEveryCell)
        {
            throw new GridException(GridErrorCode.Internal, "the engine fails on every cell on this silo", cell);
        }

        var ofCase = IsWrongGuess ? Options.WrongGuessBehaviour : CellBehaviour.Succeeds;
        switch (Case is null ? SimulatedCells.GetBehaviour(_plan.Campaign.Seed, cell, Options) : ofCase)
        {
            case CellBehaviour.Throws:
                throw new GridException(GridErrorCode.Internal, "the engine failed", cell);
            case CellBehaviour.Hangs:
                await node.Delay(Options.StuckAfter, cancellation);
                throw new GridException(GridErrorCode.Stuck, "the time slice did not finish", cell);
            case CellBehaviour.Crashes:
                node.Loop.Trace(node, $"crashes on cell {cell}");
                simulation.PoisonCrashes += node.IsDead ? 0 : 1;
                node.Crash();
                await new TaskCompletionSource().Task;
                break;
        }
    }
}
