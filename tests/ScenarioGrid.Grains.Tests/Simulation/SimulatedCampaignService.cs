using ScenarioGrid.Client.Contracts;

namespace ScenarioGrid.Grains.Tests.Simulation;

/// <summary>
/// A client connection that sends each request to a random live silo, and retries until one responds.
/// </summary>
public sealed class SimulatedCampaignService(Simulation simulation, Node client) : ICampaignService
{
    private EventLoop Loop => simulation.Loop;

    public Task<SubmitResponse> SubmitAsync(CampaignSubmission submission, Caller caller) =>
        Call(f => f.SubmitAsync(submission, caller));

    public Task<int> WriteTableAsync(TableChunk chunk, Caller caller) => Call(f => f.WriteTableAsync(chunk, caller));

    public Task<TableChunk> ReadTableAsync(string hash, int offset, string? campaign, Caller caller) =>
        Call(f => f.ReadTableAsync(hash, offset, campaign, caller));

    public Task<CampaignStatus[]> ListAsync(Caller caller) => Call(f => f.ListAsync(caller));

    public Task<CampaignStatus> GetStatusAsync(string campaign, Caller caller) =>
        Call(f => f.GetStatusAsync(campaign, caller));

    public Task<CampaignSubmission> GetSubmissionAsync(string campaign, Caller caller) =>
        Call(f => f.GetSubmissionAsync(campaign, caller));

    public Task<ShardPage> GetResultsAsync(string campaign, int shard, long from, Caller caller) =>
        Call(f => f.GetResultsAsync(campaign, shard, from, caller));

    public Task<LogPage> GetLogAsync(string campaign, long from, Caller caller) =>
        Call(f => f.GetLogAsync(campaign, from, caller));

    public Task<CampaignStatus> CancelAsync(string campaign, string reason, Caller caller) =>
        Call(f => f.CancelAsync(campaign, reason, caller));

    public Task<CampaignStatus> RetryAsync(string campaign, Caller caller) => Call(f => f.RetryAsync(campaign, caller));

    public Task RemoveAsync(string campaign, Caller caller) => Call(async f =>
    {
        await f.RemoveAsync(campaign, caller);
        return true;
    });

    public Task<ClusterStatus> GetClusterStatusAsync(Caller caller) => Call(f => f.GetClusterStatusAsync(caller));

    public Task DrainAsync(string silo, Caller caller) => Call(async f =>
    {
        await f.DrainAsync(silo, caller);
        return true;
    });

    public Task<CheckJob> SubmitCheckAsync(CheckRequest request, Caller caller) =>
        Call(f => f.SubmitCheckAsync(request, caller));

    public Task<CheckJob> PollCheckAsync(string check, Caller caller) => Call(f => f.PollCheckAsync(check, caller));

    public Task<CheckJob[]> ListChecksAsync(Caller caller) => Call(f => f.ListChecksAsync(caller));

    public Task<CheckJob> CancelCheckAsync(string check, string reason, Caller caller) =>
        Call(f => f.CancelCheckAsync(check, reason, caller));

    private async Task<T> Call<T>(Func<ICampaignService, Task<T>> call)
    {
        while (true)
        {
            try
            {
                if (simulation.LiveSilos is { Count: > 0 } up)
                {
                    return await CallOnce(up[Loop.Random.Next(up.Count)], call);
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
