using System.Collections.Concurrent;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Simulation;

namespace ScenarioGrid.Grains.Coordination;

/// <summary>The cases that divided cells and the decision have asked for, until their results are stored.</summary>
/// <remarks>Any thread may use the members of <see cref="ICaseQueue"/>. The others belong to the coordinator.</remarks>
internal sealed class CaseQueue(ResultLedger ledger, GuessQueue guesses, WakeSignal wake) : ICaseQueue
{
    private readonly ConcurrentQueue<CaseTask[]> _requested = new();
    private readonly List<(CaseTask Task, OpenShard Shard)> _awaited = [];

    public string Step { get; set; } = TaskProgress.Sweep;

    public Func<Outlook?> GetOutlook { get; set; } = () => null;

    public int Workers { get; set; } = 1;

    public WorkRate Rate => ledger.Rate;

    public int KeepDivision(string request, int rangePaths) =>
        ledger.Division.Keep(CaseTask.GetKey(request), rangePaths);

    public void Enqueue(CaseTask[] cases)
    {
        _requested.Enqueue(cases);
        wake.Set();
    }

    /// <summary>Makes tasks of the cases that were asked for.</summary>
    public async Task OpenAsync()
    {
        while (_requested.TryDequeue(out var cases))
        {
            await ledger.OpenAsync(cases.Select(task => task.Key));
            foreach (var task in cases)
            {
                if (task.Guess is null)
                {
                    _awaited.Add((task, await ledger.OpenCaseAsync(task)));
                }
                else
                {
                    await guesses.AddAsync(task);
                }
            }
        }
    }

    /// <summary>Hands over the results that have arrived, and drops abandoned cases. All changes must be stored.
    /// </summary>
    public void Deliver()
    {
        var abandoned = _awaited.FindAll(entry => entry.Task.Abandoned.IsCancellationRequested);
        _awaited.RemoveAll(abandoned.ToHashSet().Contains);
        foreach (var shard in abandoned.Select(entry => entry.Shard).Except(_awaited.Select(entry => entry.Shard)))
        {
            ledger.AbandonCase(shard);
        }

        _awaited.RemoveAll(entry => TryComplete(entry.Task, entry.Shard));
        guesses.Deliver();
    }

    private static bool TryComplete(CaseTask task, OpenShard shard)
    {
        if (shard.CaseResult is not { } result)
        {
            return false;
        }

        // A result must not depend on faults of the cluster, so nothing can continue without this case.
        if (shard.Record.Quarantined.Count > 0)
        {
            task.Result.SetException(new QuarantinedCaseException(shard.Describe(0), result.Error!));
        }
        else
        {
            task.Author = shard.Record.Verification.GetAuthor(0);
            task.Result.SetResult(result);
        }

        return true;
    }
}
