namespace ScenarioGrid.Models.Tests.References;

public class TokenBucketTests
{
    [Fact]
    public void Requests_have_the_same_outcome_as_in_the_contract()
    {
        // The capacity is 100 and the rate is 5. Source: smartcontractkit/ccip at dee09c7.
        var (bucket, firstPasses, _) = TokenBucket.Full(capacity: 100, rate: 5).Request(50, 0);
        Assert.True(firstPasses);
        Assert.Equal(50, bucket.Tokens);
        Assert.Equal(70, bucket.At(4).Tokens);
        Assert.Equal((bucket.At(4), false, (long?)6), bucket.Request(amount: 99, now: 4));
        Assert.Equal((bucket.At(4), false, (long?)null), bucket.Request(amount: 101, now: 4));
        var (empty, lastPasses, _) = bucket.Request(amount: 100, now: 100);
        Assert.True(lastPasses);
        Assert.Equal(0, empty.Tokens);
    }

    [Fact]
    public void A_request_passes_after_its_wait_and_not_a_second_earlier() =>
        Gen.Select(Gen.Long[1, 1000], Gen.Long[1, 50], Gen.Long[1, 1000]).Sample((capacity, rate, amount) =>
        {
            var empty = new TokenBucket(capacity, rate, 0, 0);
            var wait = empty.Request(amount, 0).Wait;
            if (amount > capacity)
            {
                Assert.Null(wait);
                return;
            }

            Assert.True(empty.Request(amount, wait!.Value).IsThrough);
            Assert.False(empty.Request(amount, wait.Value - 1 < 0 ? 0 : wait.Value - 1).IsThrough);
        });

    [Fact]
    public void The_total_outflow_never_exceeds_capacity_plus_refill() =>
        Gen.Select(Gen.Long[1, 1000], Gen.Long[0, 50], Gen.Long[0, 400].Array[1, 50])
            .Sample((capacity, rate, amounts) =>
            {
                var bucket = TokenBucket.Full(capacity, rate);
                var passed = 0L;
                for (var second = 0; second < amounts.Length; second++)
                {
                    (bucket, var isThrough, _) = bucket.Request(amounts[second], second);
                    passed += isThrough ? amounts[second] : 0;
                }

                Assert.InRange(passed, 0, capacity + rate * amounts.Length);
            });

    [Fact]
    public void A_time_before_the_last_update_is_rejected() =>
        Assert.Throws<ArgumentOutOfRangeException>(() => TokenBucket.Full(capacity: 1, rate: 1, now: 10).At(9));
}
