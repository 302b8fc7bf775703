using ScenarioGrid.Client.Contracts;

namespace ScenarioGrid.Grains.Tests.Simulation;

/// <summary>
/// A client connection that sends each request to a random live silo, and retries until one responds.
/// </summary>
public sealed class SimulatedCampaignService(Simulation simulation, Node client) : ICampaignService
{
    private EventLoop Loop => simulation.Loop;

    public Task<SubmitResponse> SubmitAsync(
        CampaignSubmission submission, Caller caller, CancellationToken stop = default) =>
        Call(service => service.SubmitAsync(submission, caller));

    public Task<int> WriteTableAsync(TableChunk chunk, Caller caller) =>
        Call(service => service.WriteTableAsync(chunk, caller));

    public Task<TableChunk> ReadTableAsync(string hash, int offset, string? campaign, Caller caller) =>
        Call(service => service.ReadTableAsync(hash, offset, campaign, caller));

    public Task<CampaignStatus[]> ListAsync(Caller caller) => Call(service => service.ListAsync(caller));

    public Task<CampaignStatus> GetStatusAsync(string campaign, Caller caller) =>
        Call(service => service.GetStatusAsync(campaign, caller));

    public Task<CampaignSubmission> GetSubmissionAsync(string campaign, Caller caller) =>
        Call(service => service.GetSubmissionAsync(campaign, caller));

    public Task<ShardPage> GetResultsAsync(string campaign, int shard, long from, Caller caller) =>
        Call(service => service.GetResultsAsync(campaign, shard, from, caller));

    public Task<byte[]> GetDecisionAsync(string campaign, Caller caller) =>
        Call(service => service.GetDecisionAsync(campaign, caller));

    public Task<byte[]> GetRecordAsync(string campaign, Caller caller) =>
        Call(service => service.GetRecordAsync(campaign, caller));

    public Task<byte[]> GetMapAsync(string campaign, Caller caller) =>
        Call(service => service.GetMapAsync(campaign, caller));

    public Task<LogPage> GetLogAsync(string campaign, long from, Caller caller) =>
        Call(service => service.GetLogAsync(campaign, from, caller));

    public Task<CampaignStatus> CancelAsync(string campaign, string reason, Caller caller) =>
        Call(service => service.CancelAsync(campaign, reason, caller));

    public Task<CampaignStatus> RetryAsync(string campaign, Caller caller) =>
        Call(service => service.RetryAsync(campaign, caller));

    public Task RemoveAsync(string campaign, Caller caller) => Call(async service =>
    {
        await service.RemoveAsync(campaign, caller);
        return true;
    });

    public Task<ClusterStatus> GetClusterStatusAsync(Caller caller) =>
        Call(service => service.GetClusterStatusAsync(caller));

    public Task DrainAsync(string silo, Caller caller) => Call(async service =>
    {
        await service.DrainAsync(silo, caller);
        return true;
    });

    private async Task<T> Call<T>(Func<ICampaignService, Task<T>> call)
    {
        while (true)
        {
            try
            {
                if (simulation.LiveSilos is { Count: > 0 } liveSilos)
                {
                    return await CallOnce(liveSilos[Loop.Random.Next(liveSilos.Count)], call);
                }
            }
            catch (Exception e) when (e is TimeoutException or GridException { Code: GridErrorCode.StoreDown })
            {
                Loop.Trace(client, e.Message);
            }

            await client.Delay(Loop.Between(0.1, 1));
        }
    }

    private Task<T> CallOnce<T>(SimulatedSilo silo, Func<ICampaignService, Task<T>> call)
    {
        var response = new TaskCompletionSource<T>();
        Loop.Schedule(silo.Node, Loop.Between(0.0005, 0.005), () => Forward());
        Loop.Schedule(client, TimeSpan.FromSeconds(10), () => response.TrySetException(
            new TimeoutException($"{silo.Node.Name} does not respond")));
        return response.Task;

        async void Forward()
        {
            try
            {
                var result = await call(silo.Service);
                Loop.Schedule(client, Loop.Between(0.0005, 0.005), () => response.TrySetResult(result));
            }
            catch (Exception e)
            {
                Loop.Schedule(client, Loop.Between(0.0005, 0.005), () => response.TrySetException(e));
            }
        }
    }
}
