namespace ScenarioGrid.Client.Remote;

/// <summary>The address of the Redis server that lists a cluster's silos, for clients on the trusted network.</summary>
public sealed record RedisAddress(string Host, int Port, string ClusterId, bool IsTls) : ClusterAddress
{
    public override string Text =>
        FormattableString.Invariant($"{(IsTls ? "rediss" : "redis")}://{Host}:{Port}/{ClusterId}");
}
