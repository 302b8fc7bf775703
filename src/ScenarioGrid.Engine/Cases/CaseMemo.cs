using System.Collections.Concurrent;
using System.Runtime.CompilerServices;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Reuse;

namespace ScenarioGrid.Engine.Cases;

/// <summary>Small answers about the cases of a campaign, each of which costs a start of the scenario.</summary>
/// <remarks>
/// Several checks ask the same, and a check that began as a <see cref="Guess"/> asks again in its turn. An answer
/// depends only on the campaign and the request, so it may be forgotten at any time. Any thread may ask.
/// </remarks>
internal sealed class CaseMemo<T>
{
    /// <summary>The number of answers that are kept for one campaign (assumed).</summary>
    private const int Capacity = 8192;

    private readonly ConditionalWeakTable<Campaign, ConcurrentDictionary<UInt128, T>> _answers = [];

    /// <summary>Returns the answer for a case, and computes it if there is none yet.</summary>
    public T GetOrAdd(Campaign campaign, CaseRequest request, Func<T> compute)
    {
        var answers = _answers.GetOrCreateValue(campaign);
        if (answers.Count >= Capacity)
        {
            answers.Clear();
        }

        // The request itself can have thousands of overrides.
        return answers.GetOrAdd(Fingerprint.Compute(request.ToJson()), _ => compute());
    }
}
