using ScenarioGrid.Models.Rollups.Parts;

namespace ScenarioGrid.Models.Consistency;

/// <summary>Requires the rollup that validators secure to settle on their chain, which carries their theft.</summary>
internal sealed class SecuresItsRollupAttribute : ConsistencyRuleAttribute
{
    private const string Rollup = "rollup";

    public override IEnumerable<(string Key, string Message)> Check(IWiredInstance instance)
    {
        if (instance.GetTargets(Rollup) is not [var rollup])
        {
            yield break;
        }

        if (rollup.Kind.Stage != Stage.Rollup)
        {
            yield return (Rollup, $"'{rollup.Name}' is no rollup, so the validators' theft would not reach it; add its "
                + "value to securedValue instead");
        }
        else if (rollup.GetTargets("chain") is [var chain] && ParentChain.FindStake(rollup)?.Name != instance.Name)
        {
            yield return (Rollup, $"'{rollup.Name}' settles on {chain.Name}, which these validators do not secure; "
                + $"make {chain.Name} a proof-of-stake-chain with 'stake: {instance.Name}', or remove the rollup here");
        }
    }
}
