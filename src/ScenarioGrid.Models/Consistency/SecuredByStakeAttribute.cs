using ScenarioGrid.Models.Parts.Custody;

namespace ScenarioGrid.Models.Consistency;

/// <summary>Requires the value that validators secure to include what they can take from their bridges.</summary>
internal sealed class SecuredByStakeAttribute : ConsistencyRuleAttribute
{
    private const string Stake = "stake";

    public override IEnumerable<(string Key, string Message)> Check(IWiredInstance instance)
    {
        if (instance.GetTargets(Stake) is not [var stake])
        {
            yield break;
        }

        var bridges = instance.ListSystem()
            .Where(other => other.Kind == instance.Kind && other.GetTargets(Stake).Contains(stake)).ToList();
        var exposed = bridges.Sum(GetExposed);
        if (bridges[0] == instance && stake.FindValue("securedValue") < exposed)
        {
            var amount = FormattableString.Invariant($"{exposed:N0} USD");
            yield return (Stake, $"corrupt validators can take {amount} from the bridges that trust them, which is "
                + $"more than {stake.Name}.securedValue; raise that value to include the bridges");
        }
    }

    private static double GetExposed(IWiredInstance bridge)
    {
        var locked = bridge.FindValue("tvl") ?? 0;
        var atOnce = (Limiter?)bridge.FindValue("limit") switch
        {
            Limiter.TokenBucket or Limiter.Both => bridge.FindValue("bucketCapacity"),

            // A thief takes the quota before and after the end of a period.
            Limiter.Quota => 2 * bridge.FindValue("quota"),
            _ => null,
        };
        return Math.Min(locked, atOnce ?? locked);
    }
}
