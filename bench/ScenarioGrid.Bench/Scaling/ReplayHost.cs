using System.Diagnostics;
using System.Reflection;
using System.Runtime.CompilerServices;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Models;

namespace ScenarioGrid.Bench.Scaling;

/// <summary>Adds the <see cref="ReplayFilter"/> to the host that this process is about to build.</summary>
/// <param name="tape">The folder of the tape.</param>
internal sealed class ReplayHost(string tape) : IObserver<DiagnosticListener>, IObserver<KeyValuePair<string, object?>>
{
    /// <summary>The version that every build takes, because it is a part of the key of each simulation.</summary>
    private const string CommonVersion = "0.0.0+00000000";

    /// <summary>Prepares a silo or its client.</summary>
    /// <param name="tape">The folder of the tape, or null in the client.</param>
    public static void Install(string? tape)
    {
        var cache = typeof(EngineVersion).GetField("Cache", BindingFlags.NonPublic | BindingFlags.Static)!;
        var versions = (ConditionalWeakTable<ComponentCatalog, string>)cache.GetValue(null)!;
        versions.AddOrUpdate(BuiltInComponents.Catalog, CommonVersion);
        if (tape is not null)
        {
            DiagnosticListener.AllListeners.Subscribe(new ReplayHost(tape));
        }
    }

    public void OnNext(DiagnosticListener value)
    {
        if (value.Name == "Microsoft.Extensions.Hosting")
        {
            value.Subscribe(this);
        }
    }

    public void OnNext(KeyValuePair<string, object?> value)
    {
        if (value is { Key: "HostBuilding", Value: IHostBuilder host })
        {
            host.ConfigureServices((_, services) => services
                .AddSingleton(new Tape(tape))
                .AddSingleton<ReplayFilter>()
                .AddSingleton<IIncomingGrainCallFilter>(provider => provider.GetRequiredService<ReplayFilter>())
                .AddSingleton<IOutgoingGrainCallFilter>(provider => provider.GetRequiredService<ReplayFilter>()));
        }
    }

    public void OnError(Exception error)
    {
    }

    public void OnCompleted()
    {
    }
}
