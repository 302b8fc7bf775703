using System.Collections.Concurrent;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;

namespace ScenarioGrid.Models.Parts.Credit;

/// <summary>What recent configurations made of a book, so that each block of paths need not repeat the work.</summary>
/// <typeparam name="TBook">The input data. Its entries are dropped with it.</typeparam>
/// <typeparam name="TValue">An immutable result.</typeparam>
internal sealed class ConfigurationCache<TBook, TValue>
    where TBook : class
{
    /// <summary>The configurations that are kept per book. Workers take similar configurations in turn.</summary>
    private const int MaxCached = 16;

    private readonly ConditionalWeakTable<TBook, ConcurrentDictionary<string, TValue>> _byBook = [];

    /// <summary>Returns the result for a book and all values on which that result depends.</summary>
    public TValue Get(TBook book, ReadOnlySpan<double> values, Func<TValue> create)
    {
        var known = _byBook.GetOrCreateValue(book);
        if (known.Count > MaxCached)
        {
            known.Clear();
        }

        return known.GetOrAdd(Convert.ToBase64String(MemoryMarshal.AsBytes(values)), _ => create());
    }
}
