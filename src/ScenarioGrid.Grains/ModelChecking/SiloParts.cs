using Orleans.Runtime.Placement;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Grains.Contracts;
using ScenarioGrid.ModelChecking;

namespace ScenarioGrid.Grains.ModelChecking;

/// <summary>Parts of a check that are on silos.</summary>
/// <param name="grains">The way to them.</param>
/// <param name="silos">Where each part is to be.</param>
/// <param name="stop">Makes every later step of the exploration throw.</param>
internal sealed class SiloParts(IGrainFactory grains, IReadOnlyList<SiloAddress> silos, CancellationToken stop)
    : IStateParts
{
    private readonly string _check = Guid.NewGuid().ToString("N");

    private IEnumerable<ICheckPartGrain> Parts
    {
        get
        {
            stop.ThrowIfCancellationRequested();
            return Of(grains, _check, silos.Count);
        }
    }

    /// <summary>The parts of a check.</summary>
    public static IEnumerable<ICheckPartGrain> Of(IGrainFactory grains, string check, int parts) =>
        Enumerable.Range(0, parts).Select(p => grains.GetGrain<ICheckPartGrain>(
            FormattableString.Invariant($"{check}/{p}")));

    /// <summary>Makes the parts.</summary>
    public async Task Start(CheckQuestion question, string owner)
    {
        foreach (var (p, part) in Parts.Index())
        {
            RequestContext.Set(IPlacementDirector.PlacementHintKey, silos[p]);
            await part.Start(question, owner, _check, p, silos.Count);
        }

        RequestContext.Remove(IPlacementDirector.PlacementHintKey);
    }

    public async Task<LevelEnd> NextLevel() => LevelEnd.Of(await Task.WhenAll(Parts.Select(p => p.NextLevel())));

    public async Task<bool> Expand() => (await Task.WhenAll(Parts.Select(p => p.Expand()))).Contains(true);

    public async Task<Found> Before(int level, ulong low, ulong high) =>
        (await Task.WhenAll(Parts.Select(p => p.Before(level, low, high)))).Aggregate(Found.First)!.Value;

    /// <summary>Frees the parts.</summary>
    public void End()
    {
        foreach (var part in Of(grains, _check, silos.Count))
        {
            part.End().Ignore();
        }
    }
}
