using System.Collections.Concurrent;
using ScenarioGrid.Engine.Diagnostics;

namespace ScenarioGrid.Grains.Liveness;

/// <summary>The memory budget for the results that the decisions on this silo keep.</summary>
/// <remarks>
/// Large decisions wait, and their owners take turns. One that exceeds the budget runs alone. A decision that needs
/// less than a 64th of the budget never waits, so that no sweep delays the evaluation of a monitor.
/// </remarks>
/// <param name="maxBytes">The budget in bytes.</param>
public sealed class DecisionMemoryBudget(long maxBytes) : IDisposable
{
    private const int Units = 64;

    private readonly SemaphoreSlim _freeUnits = new(Units);

    /// <summary>Lets one decision at a time collect units, so that two cannot each hold a part and wait.</summary>
    private readonly SemaphoreSlim _turn = new(1);

    /// <summary>Lets one decision of each owner wait for <see cref="_turn"/>.</summary>
    private readonly ConcurrentDictionary<string, SemaphoreSlim> _ownerTurns = new();

    /// <summary>Creates a budget of <see cref="HeapShare.Decisions"/>.</summary>
    public DecisionMemoryBudget()
        : this(HeapShare.Decisions.Bytes)
    {
    }

    /// <summary>Runs work once the results that it keeps fit into the budget.</summary>
    /// <param name="owner">The owner of the campaign.</param>
    /// <param name="bytes">The size of those results.</param>
    /// <param name="work">The work.</param>
    /// <param name="stop">Cancels the wait.</param>
    public async Task<T> RunAsync<T>(string owner, long bytes, Func<Task<T>> work, CancellationToken stop)
    {
        var units = (int)Math.Min(Units, Units * bytes / maxBytes);
        if (units == 0)
        {
            return await work();
        }

        var ownerTurn = _ownerTurns.GetOrAdd(owner, _ => new SemaphoreSlim(1));
        await ownerTurn.WaitAsync(stop);
        try
        {
            await AcquireAsync(units, stop);
        }
        finally
        {
            ownerTurn.Release();
        }

        try
        {
            return await work();
        }
        finally
        {
            _freeUnits.Release(units);
        }
    }

    public void Dispose()
    {
        _freeUnits.Dispose();
        _turn.Dispose();
    }

    private async Task AcquireAsync(int units, CancellationToken stop)
    {
        await _turn.WaitAsync(stop);
        var acquired = 0;
        try
        {
            for (; acquired < units; acquired++)
            {
                await _freeUnits.WaitAsync(stop);
            }
        }
        catch (OperationCanceledException) when (acquired > 0)
        {
            _freeUnits.Release(acquired);
            throw;
        }
        finally
        {
            _turn.Release();
        }
    }
}
