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
public sealed class SimulatedScenario(
    SimulatedSilo silo, PlanCache plans, SimulationOptions options, Action end) : IScenarioGrain
{
    private readonly Queue<long> _cells = [];
    private ScenarioPlan _plan = null!;
    private Lease _lease = null!;
    private double _secondsLeft;

    public async Task Begin(Lease lease)
    {
        try
        {
            _plan = await plans.GetAsync(lease.Campaign, lease.ContentHash);
        }
        catch (StoreException e)
        {
            throw GridExceptionFilter.ToGridException(e, nameof(Begin));
        }

        _lease = lease;
        _secondsLeft = 0;
        _cells.Clear();
        foreach (var cell in lease.Cells)
        {
            _cells.Enqueue(cell);
        }
    }

    public async Task<WorkReport> Advance(CancellationToken cancellation)
    {
        cancellation.ThrowIfCancellationRequested();
        var loop = silo.Node.Loop;
        var results = new List<byte[]>();
        var finishedCells = new List<long>();
        var secondsSpent = 0.0;
        while (_cells.Count > 0 && secondsSpent < options.SliceSeconds)
        {
            var cell = _cells.Peek();
            if (_secondsLeft <= 0)
            {
                // A new cell takes between 0.2 and 1.8 times the mean duration.
                _secondsLeft = options.CellSeconds * (0.2 + 1.6 * loop.Random.NextDouble());
            }

            var step = Math.Min(_secondsLeft, options.SliceSeconds - secondsSpent);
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

        await silo.Node.Delay(TimeSpan.FromSeconds(secondsSpent * silo.Node.Slowness), cancellation);
        finishedCells.ForEach(c => silo.RecordExecution(_lease.Campaign, c));
        return new WorkReport(
            new ResultBatch([.. results], results.Count), _cells.Count > 0 ? _cells.Peek() : -1, _cells.Count == 0);
    }

    public Task End()
    {
        end();
        return Task.CompletedTask;
    }

    private byte[] Result(long cell)
    {
        var result = SimulatedCells.GetResult(_plan.Campaign.Seed, cell, options.MayKill);
        if (SimulatedCells.IsWrong(silo.Node, _plan.Campaign.Seed, cell))
        {
            // The wrong value depends on the machine's number, so two faulty silos do not agree.
            var wrongEstimate = new Estimate(silo.Node.Name[1], 0, 1, 0.5, 16);
            return (result with { Estimates = [wrongEstimate], Error = null }).ToBytes();
        }

        return (result.Error is null ? result : result with { Error = $"numeric-fault on {silo.Node.Name}" }).ToBytes();
    }

    private async Task InjectFailure(long cell, CancellationToken cancellation)
    {
        if (silo.Node.FailsEveryCell)
        {
            throw new GridException(GridErrorCode.Internal, "the engine fails on every cell on this silo", cell);
        }

        switch (SimulatedCells.GetBehaviour(_plan.Campaign.Seed, cell, options.MayKill))
        {
            case CellBehaviour.Throws:
                throw new GridException(GridErrorCode.Internal, "the engine failed", cell);
            case CellBehaviour.Hangs:
                await silo.Node.Delay(options.StuckAfter, cancellation);
                throw new GridException(GridErrorCode.Stuck, "the time slice did not finish", cell);
            case CellBehaviour.Crashes:
                silo.Node.Loop.Trace(silo.Node, $"crashes on cell {cell}");
                silo.Node.Crash();
                await new TaskCompletionSource().Task;
                break;
        }
    }
}
