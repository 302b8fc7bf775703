using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Client.Monitoring;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Inputs.Positions;
using ScenarioGrid.Grains.Snapshots;

namespace ScenarioGrid.Grains.Instances;

/// <summary>The answer of one instance to an <see cref="ExposureQuery"/>, from its latest snapshot.</summary>
[GenerateSerializer]
[Alias("ScenarioGrid.InstanceAssets")]
[Immutable]
internal sealed record InstanceAssets(
    [property: Id(0)] InstanceStatus Status, [property: Id(1)] AssetStake[] Assets,
    [property: Id(2)] string[] Warnings);

/// <summary>The selection of the stakes that depend on one asset.</summary>
internal static class ExposureQuery
{
    /// <param name="subject">The name of a bridge, or else a symbol.</param>
    /// <param name="instances">The answers of all instances of one owner.</param>
    /// <exception cref="GridException">UNKNOWN_INSTANCE, INVALID.</exception>
    public static SystemExposure Combine(string subject, IReadOnlyList<InstanceAssets> instances)
    {
        var bridge = instances.FirstOrDefault(
            instance => instance.Status.Name == subject && instance.Status.Category == InstanceCategory.Bridge);
        SnapshotRules.Require(bridge is not { Assets: [] },
            $"{subject} does not state the asset that it backs; push it again with --asset SYMBOL");
        var asset = bridge?.Assets[0].Asset ?? subject;

        var all = instances.SelectMany(i => i.Assets, (i, stake) => new ExposedInstance(i.Status, stake)).ToList();
        var matching = new AssetClaims(asset, all.Select(row => (row.Stake.Asset, row.Stake.Factor)));
        if (!all.Exists(row => matching.Contains(row.Stake.Asset)))
        {
            // An empty answer would make a misspelt symbol look safe.
            var suggestion = Suggestion.Text(subject, all.Select(row => row.Stake.Asset).Distinct());
            throw new GridException(GridErrorCode.UnknownInstance, $"'{subject}' is neither a registered bridge nor "
                + $"an asset that an instance states{suggestion}");
        }

        var isExposed = all.ToLookup(row => matching.Contains(row.Stake.Asset));
        var exposed = isExposed[true]
            .OrderByDescending(row => row.Stake.Loss + row.Stake.OpenCredit ?? double.PositiveInfinity);
        var similar = isExposed[false].Where(row => matching.IsSuspected(row.Stake.Asset))
            .Select(row => $"{row.Instance.Name} has {row.Stake.Asset}, which is not counted as {asset}.");
        var warnings = instances.Where(instance => instance.Assets.Any(stake => matching.Contains(stake.Asset)))
            .SelectMany(instance => instance.Warnings, (instance, text) => $"{instance.Status.Name}: {text}");
        var unknown = instances.Where(instance => instance is { Assets: [], Status.Venues: null })
            .Select(instance => instance.Status.Name);
        return new SystemExposure(asset, [.. exposed], [.. unknown], [.. similar, .. warnings]);
    }
}
