using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Grains.JobStore;

namespace ScenarioGrid.Grains.Liveness;

/// <summary>All silos as this one last saw them in the store.</summary>
/// <remarks>
/// Who asks reads what every silo said, so that many silos that ask all the time are much for the store: they are asked
/// for only when somebody needs to know.
/// </remarks>
public sealed class Neighbours(SiloPulse pulse, TimeProvider time)
{
    /// <summary>Age at which a view is taken anew by whoever judges others by it.</summary>
    public static readonly TimeSpan FreshFor = TimeSpan.FromSeconds(1);

    private static readonly TimeSpan JudgeMost = TimeSpan.FromSeconds(3);

    private long _askedAt = long.MinValue;

    /// <summary>The silos and when they were asked for.</summary>
    public sealed record View(Silos Silos, long At);

    /// <summary>The last view.</summary>
    public View Last { get; private set; } = new(new Silos([], 0), long.MinValue);

    /// <summary>The silos, asked for again when the last time is longer ago than this.</summary>
    /// <exception cref="StoreException">The store does not answer.</exception>
    public async Task<View> Look(TimeSpan most)
    {
        if (IsOld(Volatile.Read(ref _askedAt), most))
        {
            Volatile.Write(ref _askedAt, time.GetTimestamp());
            var (at, ms) = (time.GetTimestamp(), pulse.StoreNowMs);
            Last = new View(new Silos(await pulse.Others(), ms, pulse.LossMs), at);
        }

        return Last;
    }

    /// <summary>True when others may be called lost by a view: it is new, and this silo was not cut off.</summary>
    public bool MayJudge(View view) => pulse.IsSteady && !IsOld(view.At, JudgeMost);

    /// <summary>Other silos that could compute a campaign, or null when others may not be judged by the view.</summary>
    public IReadOnlyList<string>? Able(CampaignRecord campaign, View view) =>
        MayJudge(view) ? view.Silos.Able(pulse.Silo, campaign.Engine, campaign.Size.WorkerBytes) : null;

    private bool IsOld(long at, TimeSpan most) => at == long.MinValue || time.GetElapsedTime(at) > most;
}
