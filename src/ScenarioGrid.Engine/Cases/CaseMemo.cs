using System.Collections.Concurrent;
using System.Runtime.CompilerServices;
using ScenarioGrid.Engine.Campaigns;

namespace ScenarioGrid.Engine.Cases;

/// <summary>Small answers about the cases of a campaign, each of which costs a start of the scenario.</summary>
/// <remarks>
/// Several checks ask the same, and a check that began as a <see cref="Guess"/> asks again in its turn. An answer
/// depends only on the campaign and the request, and is kept for as long as the campaign. Any thread may ask.
/// </remarks>
internal sealed class CaseMemo<T>
{
    private readonly ConditionalWeakTable<Campaign, ConcurrentDictionary<string, T>> _answers = [];

    /// <summary>Returns the answer for a case, and computes it if there is none yet.</summary>
    public T GetOrAdd(Campaign campaign, CaseRequest request, Func<T> compute) =>
        _answers.GetOrCreateValue(campaign).GetOrAdd(request.ToJson(), _ => compute());
}
