using System.Collections.Concurrent;
using ScenarioGrid.Grains.JobStore;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Grains.Coordination;

/// <summary>The lines of a search's log and the texts of its variants, on their way to the job store.</summary>
/// <remarks>The search runs outside the grain, and only the coordinator may write.</remarks>
internal sealed class SearchJournal(FencedWriter writer, WakeSignal wake)
{
    private readonly ConcurrentQueue<string> _lines = new();
    private readonly ConcurrentQueue<Variant> _variants = new();

    /// <summary>Adds a line to the campaign's log. Any thread may call this.</summary>
    public void Log(string line) => _lines.Enqueue(line);

    /// <summary>Stores the text of a variant, so that workers can bind it. Any thread may call this.</summary>
    public Task AddVariantAsync(string hash, byte[] text)
    {
        var stored = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        _variants.Enqueue(new Variant(hash, text, stored));
        wake.Set();
        return stored.Task;
    }

    /// <summary>Hands the new entries to the writer.</summary>
    /// <param name="write">Writes all changes. It is called only if the search waits for that.</param>
    public async Task FlushAsync(Func<Task> write)
    {
        while (_lines.TryDequeue(out var line))
        {
            writer.Log(SearchLog.Prefix + line);
        }

        while (_variants.TryDequeue(out var variant))
        {
            writer.Add(new StoreEffect.Put(StoreKeys.Variant(writer.Campaign.Id, variant.Hash), variant.Text));
            writer.Add(new StoreEffect.Include(StoreKeys.Variants(writer.Campaign.Id), variant.Hash));
            await write();
            variant.Stored.SetResult();
        }
    }

    private sealed record Variant(string Hash, byte[] Text, TaskCompletionSource Stored);
}
