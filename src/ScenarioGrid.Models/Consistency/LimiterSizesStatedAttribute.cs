using ScenarioGrid.Kernel.Inputs;
using ScenarioGrid.Models.Parts.Custody;

namespace ScenarioGrid.Models.Consistency;

/// <summary>Requires a campaign to state every size of an <see cref="OutflowLimit"/> that it turns on.</summary>
internal sealed class LimiterSizesStatedAttribute : ConsistencyRuleAttribute
{
    public override IEnumerable<(string Key, string Message)> Check(IWiredInstance instance)
    {
        string[] sizes = (Limiter)instance.FindValue("limit").GetValueOrDefault() switch
        {
            Limiter.TokenBucket => ["bucketCapacity", "bucketRate"],
            Limiter.Governor => ["dailyLimit"],
            Limiter.Both => ["bucketCapacity", "bucketRate", "dailyLimit"],
            Limiter.Quota when instance.Kind.IndexOf("nettedShare") >= 0 => ["quota", "quotaPeriod", "nettedShare"],
            Limiter.Quota => ["quota", "quotaPeriod"],
            _ => [],
        };

        if (sizes.Contains("dailyLimit") && instance.Kind.Data.Any(data => data is TransferRecord))
        {
            sizes = [.. sizes, "largeTransfer"];
        }

        var missing = sizes.Where(size => !instance.IsStated(size)).ToList();
        if (missing.Count > 0)
        {
            yield return ("limit", "the outflow limit is on, but its size is not stated; set "
                + $"{string.Join(" and ", missing)}, or write 'limit: none'");
        }
    }
}
