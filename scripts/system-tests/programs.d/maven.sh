# A Maven build inside the mount: three modules of this repository, generated sources, javac with its plugins, jars; clean and again.
# deadline: 1200
# heavy: yes
mkdir tree
cp -r "$ROOT/pom.xml" "$ROOT/.mvn" tree/
for module in proto testing lib/common; do
  mkdir -p tree/$module
  cp -r "$ROOT/$module/pom.xml" "$ROOT/$module/src" tree/$module/
done
cd tree
build() { mvn -o -q -B -f build.xml -Dmaven.test.skip=true -Djacoco.skip=true -Dspotless.check.skip=true "$@"; }
sed '/<module>/ { /proto\|testing\|common/! d }' pom.xml >build.xml
build package
unzip -tq lib/common/target/dbfs-common-*[0-9].jar
build clean
[[ ! -e lib/common/target && ! -e proto/target ]]
build package
unzip -tq lib/common/target/dbfs-common-*[0-9].jar
