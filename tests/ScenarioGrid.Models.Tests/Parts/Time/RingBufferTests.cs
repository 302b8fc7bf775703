using ScenarioGrid.Models.Parts.Time;

namespace ScenarioGrid.Models.Tests.Parts.Time;

public class RingBufferTests
{
    private const int Slots = 5;
    private const int SlotSeconds = 60;

    [Fact]
    public void Each_slot_holds_the_amounts_of_its_period_and_expired_amounts_are_returned() =>
        Gen.Select(Gen.Int[1, 500], Gen.Int[0, 100].Array[1, 60]).Sample((seconds, added) =>
        {
            var recorder = new Recorder();
            var harness = new Harness(recorder, seconds: seconds);
            for (var tick = 0; tick < added.Length; tick++)
            {
                recorder.Added = added[tick];
                harness.Step();
                var byAge = added[..(tick + 1)].Select((value, n) =>
                    (Age: tick * seconds / SlotSeconds - n * seconds / SlotSeconds, Value: value)).ToArray();
                Assert.All(Enumerable.Range(0, Slots), age =>
                    Assert.Equal(byAge.Where(a => a.Age == age).Sum(a => a.Value), recorder.Ring[age, 0][0]));
                Assert.Equal(byAge.Where(a => a.Age >= Slots).Sum(a => a.Value), recorder.Expired);
            }
        });

    [Fact]
    public void Fill_does_not_change_unselected_paths()
    {
        var ring = new RingBuffer<Usd>(Slots, initial: 1);
        ring.Slots.Attach(Vec.MaxWidth);
        ring.Fill(0, 7, Vec.Load([1, 0, 0, 0, 0, 0, 0, 0], 0) > 0);
        Assert.All(Enumerable.Range(0, Slots), age => Assert.Equal((7, 1), (ring[age, 0][0], ring[age, 0][1])));
    }

    private sealed class Recorder : Component
    {
        public RingBuffer<Usd> Ring { get; } = new(Slots);

        public double Added { get; set; }

        public double Expired { get; private set; }

        protected override void BeginTick(in Tick tick) => Ring.Begin(tick, SlotSeconds);

        protected override void Step(in Tick tick, int i)
        {
            var old = Ring.Open(i, 0)[0];
            Expired += i == 0 ? old : 0;
            Ring[0, i] += Added;
        }
    }
}
