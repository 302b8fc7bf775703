using ScenarioGrid.Client.Contracts;

namespace ScenarioGrid.Web.Endpoints;

/// <summary>Asks a cluster how it is, once a second at most however many look.</summary>
/// <param name="board">Where the cluster is, and the clock.</param>
internal sealed class ClusterMonitor(RunCache board)
{
    /// <summary>What a silo says of a worker without work.</summary>
    public const string Idle = "idle";

    private readonly Lock _gate = new();
    private Task<ClusterStatus?>? _answer;
    private DateTime _asked;

    /// <summary>The silos and what waits; only operators may ask.</summary>
    public async Task<ClusterStatus> NowAsync(Caller caller)
    {
        Task<ClusterStatus?> answer;
        lock (_gate)
        {
            if (_answer is null || board.NowUtc - _asked >= RunCache.Every)
            {
                _answer = board.Source.ClusterAsync(caller);
                _asked = board.NowUtc;
            }

            answer = _answer;
        }

        return (await answer)!;
    }
}
