using ScenarioGrid.Engine.Campaigns;

namespace ScenarioGrid.Grains.Execution;

/// <summary>The campaigns that a search has derived most recently from its own. Any thread may use it.</summary>
/// <remarks>Each round of a reverse stress test has another variant, so the earlier ones are dropped.</remarks>
internal sealed class VariantCache
{
    /// <summary>A search of a sweep alternates among three variants, and a replica may lag behind.</summary>
    private const int Capacity = 4;

    private readonly Lock _lock = new();

    /// <summary>The variants by their hash, least recently used first.</summary>
    private readonly OrderedDictionary<string, Task<Campaign>> _variants = [];

    /// <summary>Returns a variant, and binds it unless it is cached. A failure is not cached.</summary>
    public Task<Campaign> GetAsync(string hash, Func<Task<Campaign>> bind)
    {
        lock (_lock)
        {
            if (!_variants.Remove(hash, out var variant) || variant.IsFaulted || variant.IsCanceled)
            {
                variant = Task.Run(bind);
            }

            _variants.Add(hash, variant);
            if (_variants.Count > Capacity)
            {
                _variants.RemoveAt(0);
            }

            return variant;
        }
    }
}
