using Orleans.Runtime.Placement;
using Orleans.Runtime.Services;
using ScenarioGrid.Grains.Contracts;

namespace ScenarioGrid.Grains.Hosting;

/// <inheritdoc cref="IClusterRuntime"/>
internal sealed class OrleansRuntime(
    IServiceProvider services, IGrainFactory grains, IClusterMembershipService membership, ILocalSiloDetails local)
    : GrainServiceClient<ISiloReportService>(services), IClusterRuntime
{
    public IReadOnlyList<string> ActiveSilos => [.. membership.CurrentSnapshot.Members.Values
        .Where(member => member.Status == SiloStatus.Active).Select(member => member.SiloAddress.ToParsableString())];

    public bool IsDead(string silo) =>
        membership.CurrentSnapshot.GetSiloStatus(SiloAddress.FromParsableString(silo)) == SiloStatus.Dead;

    public Task<SiloReport> GetReportAsync(string silo) =>
        GetGrainService(SiloAddress.FromParsableString(silo)).GetReport();

    public TResult CallCoordinator<TResult>(string key, Func<ICampaignGrain, TResult> call)
        where TResult : Task
    {
        // Only silos with the campaign's engine call its coordinator, so the caller is a suitable host.
        RequestContext.Set(IPlacementDirector.PlacementHintKey, local.SiloAddress);
        try
        {
            return call(grains.GetGrain<ICampaignGrain>(key));
        }
        finally
        {
            RequestContext.Remove(IPlacementDirector.PlacementHintKey);
        }
    }

    public IScenarioGrain GetScenario(string key) => grains.GetGrain<IScenarioGrain>(key);

    public Task<T> RunOutsideGrainAsync<T>(Func<Task<T>> work) => Task.Run(work);
}
