using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Client.Monitoring;

namespace ScenarioGrid.Grains.Gateway;

/// <summary>A call filter that allows external clients to call only the service grains.</summary>
/// <remarks>
/// Any client that reaches a gateway can address any grain by name, so access is restricted here. Calls from grains and
/// from the silo's own code are not restricted.
/// </remarks>
public sealed class ClientFilter : IIncomingGrainCallFilter
{
    /// <summary>The prefix of the client id under which a silo's own code calls grains.</summary>
    private const string HostedClient = "hosted-";

    /// <summary>The Orleans system target from which clients read the list of grain types.</summary>
    private const string Manifest = "Orleans.Runtime.IClusterManifestSystemTarget";

    /// <summary>The Orleans grain extension through which a client cancels a call, such as a submission.</summary>
    private const string Cancellation = "Orleans.Runtime.IGrainCallCancellationExtension";

    private static readonly HashSet<Type?> Services =
    [
        typeof(ICampaignServiceGrain), typeof(ICampaignService),
        typeof(IRegistryServiceGrain), typeof(IRegistryService),
        typeof(IMonitorServiceGrain), typeof(IMonitorService),
    ];

    public Task Invoke(IIncomingGrainCallContext context) =>
        MayCall(context.SourceId, context.TargetId, context.InterfaceMethod.DeclaringType)
            ? context.Invoke()
            : throw new GridException(GridErrorCode.Forbidden,
                "clients may only call the campaign, registry and monitor services");

    /// <summary>Returns true if a call is allowed.</summary>
    /// <param name="source">The caller, or null for the silo itself.</param>
    /// <param name="target">
    /// The target of the call. System targets are silo internals that can stop the silo, migrate its grains and read
    /// its statistics.
    /// </param>
    /// <param name="contract">The interface that declares the method.</param>
    public static bool MayCall(GrainId? source, GrainId target, Type? contract) =>
        source is not { } caller || !IsExternalClient(caller)
        || (target.IsSystemTarget() ? contract?.FullName == Manifest : IsForClients(contract));

    private static bool IsForClients(Type? contract) =>
        Services.Contains(contract) || contract?.FullName == Cancellation;

    private static bool IsExternalClient(GrainId caller) =>
        caller.IsClient() && !caller.Key.ToString()!.StartsWith(HostedClient, StringComparison.Ordinal);
}
